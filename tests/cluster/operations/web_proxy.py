"""A web proxy that opens tunnels only to the host ledger.invalid, which it maps to this machine. It logs each request.

    web_proxy.py PORT USER:PASSWORD
"""

import asyncio
import base64
import sys

port, credentials = int(sys.argv[1]), base64.b64encode(sys.argv[2].encode())


async def relay(reader, writer):
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    except OSError:
        pass
    writer.close()


async def serve(reader, writer):
    head = await reader.readuntil(b"\r\n\r\n")
    method, target = head.decode().split()[:2]
    host, _, target_port = target.rpartition(":")
    status = 407 if credentials not in head else 200 if (method, host) == ("CONNECT", "ledger.invalid") else 403
    print(method, target, status, flush=True)
    if status == 200:
        node_reader, node_writer = await asyncio.open_connection("127.0.0.1", int(target_port))
    writer.write(b"HTTP/1.1 %d Status\r\n\r\n" % status)
    if status == 200:
        await asyncio.gather(relay(reader, node_writer), relay(node_reader, writer))
    writer.close()


async def main():
    server = await asyncio.start_server(serve, "127.0.0.1", port)
    print("listening", flush=True)
    await server.serve_forever()


asyncio.run(main())
