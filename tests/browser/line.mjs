// An HTTP proxy between the browser and a node, which tests use to drop connections and alter responses. It streams the
// log's server-sent events, optionally split into fragments.
import {createServer, request} from 'node:http';

export class Line {
  /// Receives a response's path and body. Returns a replacement body, or undefined to keep the original.
  change = () => undefined;
  /// Called with the path, the request's body, the node's response and the response to the browser. Returning true
  /// means that it has dealt with the latter itself, as a faulty proxy does.
  intercept = () => false;
  /// One entry per request for the log stream: the request's headers, and the response, which a test can write to or
  /// end.
  news = [];
  /// If not 0, the proxy responds to everything with this status, as a gateway does when its node is down.
  away = 0;
  /// If set, the log stream is split into separate writes in the middle of each occurrence of this text.
  cutWithin = '';

  static async open(node) {
    const line = new Line();
    line.server = createServer((asked, answer) => {
      if (line.away) return void answer.writeHead(line.away, {'Content-Type': 'text/html'}).end('<h1>Bad gateway</h1>');
      const headers = {...asked.headers, 'accept-encoding': 'identity'};
      const isNews = asked.url.startsWith('/v1/log');
      if (isNews) line.news.push({fields: asked.headers, answer});
      const sent = [];
      asked.on('data', (part) => sent.push(part));
      const forwarded = request(`http://${node}${asked.url}`, {method: asked.method, headers}, (given) => {
        if (isNews) return void line.passOn(given, answer).catch(() => answer.destroy());
        const parts = [];
        given.on('data', (part) => parts.push(part));
        given.on('end', () => {
          const content = Buffer.concat(parts);
          if (line.intercept(asked.url, Buffer.concat(sent), content, answer)) return;
          const {'content-length': size, 'transfer-encoding': coding, ...rest} = given.headers;
          answer.writeHead(given.statusCode, rest).end(line.change(asked.url, content) ?? content);
        });
      });
      forwarded.on('error', () => answer.destroy());
      answer.on('close', () => forwarded.destroy());
      asked.pipe(forwarded);
    });
    await line.mend();
    return line;
  }

  async passOn(given, answer) {
    answer.writeHead(given.statusCode, given.headers);
    // The stream is endless, so forward each chunk as it arrives.
    for await (const part of given) {
      const pieces = this.cutWithin ? part.toString('latin1').split(this.cutWithin) : [part];
      const [first, second] = [this.cutWithin.slice(0, 4), this.cutWithin.slice(4)];
      for (const [at, piece] of pieces.entries()) {
        if (at > 0) await new Promise((resolve) => setTimeout(resolve, 100));
        const whole = this.cutWithin ? (at > 0 ? second : '') + piece + (at + 1 < pieces.length ? first : '') : piece;
        answer.write(whole, 'latin1');
      }
    }
    answer.end();
  }

  /// Starts listening. After stop(), it listens on the same port again.
  async mend() {
    await new Promise((resolve) => this.server.listen(this.port ?? 0, '127.0.0.1', resolve));
    this.port = this.server.address().port;
    this.address = `http://127.0.0.1:${this.port}`;
  }
  cut() {
    const closed = new Promise((resolve) => this.server.close(resolve));
    this.server.closeAllConnections();
    return closed;
  }
}
