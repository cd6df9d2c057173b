# A configuration for a Prometheus on the machine of the server. For a cluster, list `listen` of [admin] of each node.
global:
  scrape_interval: 15s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: iris
    static_configs:
      - targets: ["127.0.0.1:7480"]
