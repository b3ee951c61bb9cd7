#!/usr/bin/env bash
# Runs a three-node cluster on this machine until it is interrupted. Data and keys are stored in cluster-data and reused on the next run.
# "make cluster" builds the binary and runs this script.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

ticketing=./bin/ticketing
data=cluster-data
keys=$data/keys # the cluster CA and each node's config; in production, keep the CA key off the nodes
nodes=(n1 n2 n3)
http=(127.0.0.1:8081 127.0.0.1:8082 127.0.0.1:8083)
pids=("" "" "")
export TICKETING_OPERATOR_EMAIL=${TICKETING_OPERATOR_EMAIL:-operator@example.org}
export TICKETING_OPERATOR_PASSWORD=${TICKETING_OPERATOR_PASSWORD:-correct-horse-battery}

# init creates the cluster and the node configs, unless they already exist.
init() {
	[[ -e $keys/n1.yaml ]] || $ticketing cluster init --dir $keys --config examples/cluster/n1.yaml >/dev/null
	for node in n2 n3; do
		[[ -e $keys/$node.yaml ]] || $ticketing cluster add $node --dir $keys --config examples/cluster/$node.yaml --out $keys/$node.yaml
	done
}

# prefix prepends a node's name to each log line. It ignores signals, so that the node's shutdown messages are printed too.
prefix() {
	local line
	trap '' INT TERM
	while IFS= read -r line; do printf '%s | %s\n' "$1" "$line"; done
}

# start runs the node with the given index and writes its PID file. The node gets its own process group, so that Ctrl-C
# reaches this script and not the node.
start() {
	set -m
	$ticketing serve --config "$keys/${nodes[$1]}.yaml" > >(prefix "${nodes[$1]}") 2>&1 &
	pids[$1]=$!
	set +m
	echo "${pids[$1]}" >"$data/${nodes[$1]}.pid"
}

# runs reports whether the node with the given index is still running.
runs() { [[ -n ${pids[$1]} ]] && kill -0 "${pids[$1]}" 2>/dev/null; }

# ready waits until the node with the given index is ready. It fails if the node has exited, even if another process responds on its port.
ready() {
	until curl -fs -o /dev/null --max-time 2 "http://${http[$1]}/readyz" || ! runs "$1"; do sleep 0.2; done
	runs "$1" || { echo "${nodes[$1]} exited before it was ready; see its log above" >&2; return 1; }
}

# stop terminates the nodes that this script started, and waits for them to exit.
stop() {
	trap '' INT TERM HUP
	trap - EXIT
	local pid
	for pid in "${pids[@]}"; do [[ -z $pid ]] || kill -TERM "$pid" 2>/dev/null || true; done
	for pid in "${pids[@]}"; do [[ -z $pid ]] || wait "$pid" 2>/dev/null || true; done
}
trap stop EXIT
trap 'exit 0' INT TERM HUP

init
for i in "${!nodes[@]}"; do start "$i"; done
for i in "${!nodes[@]}"; do ready "$i"; done
echo "All nodes are ready. Waiting for the shards to replicate..."
export TICKETING_URL=http://${http[0]} TICKETING_PASSWORD=$TICKETING_OPERATOR_PASSWORD
status=$($ticketing cluster status --email "$TICKETING_OPERATOR_EMAIL" --wait --timeout 5m 2>&1) || { echo "$status" >&2; exit 1; }

cat <<END

The three-node cluster is running. Any node can serve any request:
    http://${http[0]}   http://${http[1]}   http://${http[2]}
    Sign in as $TICKETING_OPERATOR_EMAIL with the password $TICKETING_OPERATOR_PASSWORD
END
for i in "${!nodes[@]}"; do
	echo "    ${nodes[$i]} has PID ${pids[$i]}. If you stop it, restart it with: $ticketing serve --config $keys/${nodes[$i]}.yaml"
done
cat <<END
To add a fourth node, run this in another terminal:
    $ticketing cluster add n4 --dir $keys --advertise 127.0.0.1:7004 --http 127.0.0.1:8084 --dev --data $data/n4 --out $keys/n4.yaml && $ticketing serve --config $keys/n4.yaml
To show the cluster status:
    TICKETING_PASSWORD=$TICKETING_OPERATOR_PASSWORD $ticketing cluster status --url http://${http[0]} --email $TICKETING_OPERATOR_EMAIL
Press Ctrl-C to stop the cluster.

END

# From here on, the user may kill nodes and restart them in another terminal.
while :; do
	left=0
	for i in "${!nodes[@]}"; do
		if runs "$i"; then
			left=$((left + 1))
		elif [[ -n ${pids[$i]} ]]; then
			wait "${pids[$i]}" 2>/dev/null || true
			pids[i]=
			echo "${nodes[$i]} has exited. To restart it, run this in another terminal: $ticketing serve --config $keys/${nodes[$i]}.yaml"
		fi
	done
	((left > 0)) || { echo "All three nodes have exited."; exit 0; }
	sleep 0.5
done
