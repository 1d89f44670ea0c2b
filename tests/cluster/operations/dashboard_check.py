"""Runs every query of a Grafana dashboard against Prometheus, and fails unless each returns a number.

    dashboard_check.py DASHBOARD PROMETHEUS
"""

import json
import math
import re
import sys
import urllib.parse
import urllib.request

dashboard_file, prometheus = sys.argv[1:]
send = urllib.request.build_opener(urllib.request.ProxyHandler({})).open
with open(dashboard_file, encoding="utf-8") as file:
    dashboard = json.load(file)
queries = [(panel["title"], target["expr"]) for panel in dashboard["panels"] for target in panel["targets"]]
for variable in dashboard["templating"]["list"]:
    if variable["type"] == "query":
        selector, label = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["query"]).groups()
        queries.append((variable["name"], f'{selector[:-1]},{label}!=""}}'))

empty = []
for title, query in queries:
    query = query.replace("$instance", ".*").replace("$__rate_interval", "1m")
    response = send(f"http://{prometheus}/api/v1/query?" + urllib.parse.urlencode({"query": query}), timeout=30)
    if not any(math.isfinite(float(series["value"][1])) for series in json.load(response)["data"]["result"]):
        empty.append(f"{title}: no data for {query}")
print(f"{len(queries) - len(empty)} of {len(queries)} queries return data")
sys.exit("\n".join(empty) or 0)
