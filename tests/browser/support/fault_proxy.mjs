// An HTTP proxy between the browser and a node, which tests use to drop connections and alter responses. It streams the
// log's server-sent events, optionally split into fragments.
import {createServer, request} from 'node:http';

import {network} from './network.mjs';

export class FaultProxy {
  /// Receives a response's path and body. Returns a replacement body, or undefined to keep the original.
  change = () => undefined;
  /// Called with the path, the request's body, the node's response and the response to the browser. Returning true
  /// means that it has dealt with the latter itself, as a faulty proxy does.
  intercept = () => false;
  /// One entry per request for the log stream: the request's headers, and the response, which a test can write to or
  /// end.
  logRequests = [];
  /// If not 0, the proxy responds to everything with this status, as a gateway does when its node is down.
  gatewayStatus = 0;
  /// The number of such responses so far.
  gatewayResponses = 0;
  /// If set, the log stream is split into separate writes in the middle of each occurrence of this text.
  splitWithin = '';

  static async open(node) {
    const proxy = new FaultProxy();
    proxy.port = network.sparePort();
    proxy.address = `http://127.0.0.1:${proxy.port}`;
    proxy.server = createServer((incoming, response) => {
      if (proxy.gatewayStatus) {
        ++proxy.gatewayResponses;
        return void response.writeHead(proxy.gatewayStatus, {'Content-Type': 'text/html'}).end('<h1>Bad gateway</h1>');
      }
      const headers = {...incoming.headers, 'accept-encoding': 'identity'};
      const isLogStream = incoming.url.startsWith('/v1/log');
      if (isLogStream) proxy.logRequests.push({fields: incoming.headers, response});
      const sent = [];
      incoming.on('data', (part) => sent.push(part));
      const forwarded = request(`http://${node}${incoming.url}`, {method: incoming.method, headers}, (upstream) => {
        if (isLogStream) return void proxy.forwardStream(upstream, response).catch(() => response.destroy());
        const parts = [];
        upstream.on('data', (part) => parts.push(part));
        upstream.on('end', () => {
          const content = Buffer.concat(parts);
          if (proxy.intercept(incoming.url, Buffer.concat(sent), content, response)) return;
          const {'content-length': size, 'transfer-encoding': coding, ...rest} = upstream.headers;
          response.writeHead(upstream.statusCode, rest).end(proxy.change(incoming.url, content) ?? content);
        });
      });
      forwarded.on('error', () => response.destroy());
      response.on('close', () => forwarded.destroy());
      incoming.pipe(forwarded);
    });
    await proxy.start();
    return proxy;
  }

  async forwardStream(upstream, response) {
    response.writeHead(upstream.statusCode, upstream.headers);
    // The stream is endless, so forward each chunk as it arrives.
    for await (const part of upstream) {
      const pieces = this.splitWithin ? part.toString('latin1').split(this.splitWithin) : [part];
      const [first, second] = [this.splitWithin.slice(0, 4), this.splitWithin.slice(4)];
      for (const [at, piece] of pieces.entries()) {
        if (at > 0) await new Promise((resolve) => setTimeout(resolve, 100));
        const whole = this.splitWithin ? (at > 0 ? second : '') + piece + (at + 1 < pieces.length ? first : '') : piece;
        response.write(whole, 'latin1');
      }
    }
    response.end();
  }

  /// Starts listening. After stop(), it listens on the same port again.
  async start() {
    await new Promise((resolve) => this.server.listen(this.port, '127.0.0.1', resolve));
  }
  stop() {
    const closed = new Promise((resolve) => this.server.close(resolve));
    this.server.closeAllConnections();
    return closed;
  }
}
