# Builds Iris from this source, and runs `iris dev`: docs/operate/run-in-a-container.md.
# The image of a server for daily use is in deploy/container/.

# If rust-toolchain.toml names another version, rustup installs that one.
FROM docker.io/library/rust:1.100.1-bookworm AS build
ARG PROFILE=optimised
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/source/target \
    cargo install --locked --path crates/iris --profile "$PROFILE" --root /built

FROM docker.io/library/debian:12-slim
RUN apt-get update \
    && apt-get install --yes --no-install-recommends ca-certificates \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10443 --user-group --home-dir /var/lib/iris --shell /usr/sbin/nologin iris \
    && install -d -o iris -g iris -m 700 /var/lib/iris
COPY --from=build /built/bin/iris /usr/bin/iris

USER 10443:10443
WORKDIR /var/lib/iris
VOLUME ["/var/lib/iris"]
EXPOSE 7444
ENTRYPOINT ["iris"]
CMD ["dev", "--web-listen", "0.0.0.0:7444"]
