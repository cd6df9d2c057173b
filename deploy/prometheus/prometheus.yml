# A configuration for a Prometheus on the machine of the server. For a cluster, list `listen` of [admin] of each node.
# The error budgets need 30 days of samples: start Prometheus with --storage.tsdb.retention.time=31d or more.
global:
  scrape_interval: 15s
rule_files:
  - service-levels.yml
  - alerts.yml
scrape_configs:
  - job_name: iris
    static_configs:
      - targets: ["127.0.0.1:7480"]
  # With `iris probe`:
  # - job_name: iris-probe
  #   static_configs:
  #     - targets: ["127.0.0.1:7481"]
  # With `iris gateway`:
  # - job_name: iris-gateway
  #   static_configs:
  #     - targets: ["127.0.0.1:7446"]
