# A counter for Maelstrom's workload g-counter: the sum is in the service seq-kv.
import json, sys

is_wrong, me, sent, callbacks = sys.argv[1] == "stale", None, 0, {}

def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)

def ask(callback, **request):
    global sent
    sent += 1
    callbacks[sent] = callback
    send("seq-kv", msg_id=sent, **request)

def add(delta, done):
    def on_read(reply):
        old = reply.get("value", 0)
        ask(on_cas, type="cas", key="sum", to=old + delta, create_if_not_exists=True, **{"from": old})

    def on_cas(reply):
        if reply["type"] == "cas_ok":
            done()
        else:  # another node was faster
            ask(on_read, type="read", key="sum")

    ask(on_read, type="read", key="sum")

def read(request_id, done):
    def read_sum(reply):
        ask(lambda reply: done(value=reply.get("value", 0)), type="read", key="sum")

    if is_wrong:
        read_sum(None)
    else:
        # After a write that changes a value, a node sees everything that was written before.
        # So the value must be new. `sent` is not: it begins with 0 again after a crash.
        ask(read_sum, type="write", key=me, value=request_id)

for line in sys.stdin:
    message = json.loads(line)
    source, body = message["src"], message["body"]

    def done(source=source, body=body, **result):
        send(source, type=body["type"] + "_ok", in_reply_to=body["msg_id"], **result)

    if source == "seq-kv":
        callbacks.pop(body["in_reply_to"])(body)
    elif body["type"] == "init":
        me = body["node_id"]
        done()
    elif body["type"] == "add":
        add(body["delta"], done)
    else:
        read([source, body["msg_id"]], done)
