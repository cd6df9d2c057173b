# etcd holds the lock by which Patroni chooses the primary. It talks only to holders of the database's certificate.
name: @NAME@
data-dir: /var/lib/iris-database/etcd
initial-cluster: @ETCD_MEMBERS@
initial-cluster-state: @STATE@
listen-peer-urls: https://@HOST@:2380
initial-advertise-peer-urls: https://@HOST@:2380
listen-client-urls: https://@HOST@:2379
advertise-client-urls: https://@HOST@:2379
enable-grpc-gateway: true
# Patroni writes every few seconds, and etcd stops when its history has filled its quota.
auto-compaction-mode: periodic
auto-compaction-retention: 1h
client-transport-security: &tls
  cert-file: "@DIRECTORY@/server.pem"
  key-file: "@DIRECTORY@/server.key"
  trusted-ca-file: "@DIRECTORY@/ca.pem"
  client-cert-auth: true
peer-transport-security: *tls
