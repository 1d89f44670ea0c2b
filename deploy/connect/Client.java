// Example Kimberlite client: signs and submits a certificate, reads its record, and follows the log up to that event.
//
//     java Client.java NODE PARTY KEYFILE NUMBER
//
// Example arguments: http://127.0.0.1:7300 BW keys/BW/body-BW-AUTHORITY.key BW-0000001
//
// NODE may list several nodes, separated by commas. Requires only JDK 17 or later. The field numbers below are those of
// the protobuf schema.
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.*;
import java.nio.file.*;
import java.security.*;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

class Client {
  static final int TRIES_MAX = 10;
  static List<String> nodes;
  static String party, accessToken = "";
  static PrivateKey key;
  static byte[] publicKey;

  static <T> T send(String path, byte[] body, HttpResponse.BodyHandler<T> handler) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(nodes.get(0) + path)).version(HttpClient.Version.HTTP_1_1);
    request.timeout(Duration.ofSeconds(60));
    if (body != null) request.POST(HttpRequest.BodyPublishers.ofByteArray(body));
    if (!accessToken.isEmpty()) request.header("Authorization", "Bearer " + accessToken);
    var response = HttpClient.newHttpClient().send(request.build(), handler);
    if (List.of(429, 502, 503, 504).contains(response.statusCode())) throw new IOException("status " + response.statusCode());
    if (response.statusCode() != 200) throw new IllegalStateException(response.statusCode() + " " + response.body());
    return response.body();
  }

  /// Returns the JSON scalar that follows `prefix` in `text`, or "0" if there is none. Use a JSON library in a real
  /// client.
  static String valueAfter(String prefix, String text) {
    var found = Pattern.compile(prefix + "([^\\s\",}]+)").matcher(text);
    return found.find() ? found.group(1) : "0";
  }

  static void varint(ByteArrayOutputStream out, long value) {
    for (; value > 127; value >>= 7) out.write((int) (value & 127 | 128));
    out.write((int) value);
  }

  /// Encodes a protobuf message. The arguments alternate between a field number and its value: a positive integer, a
  /// string, bytes or an encoded message.
  static byte[] message(Object... fields) {
    var out = new ByteArrayOutputStream();
    for (int at = 0; at < fields.length; at += 2) {
      int number = (int) fields[at];
      if (fields[at + 1] instanceof Number value) {
        varint(out, number * 8);
        varint(out, value.longValue());
      } else {
        byte[] bytes = fields[at + 1] instanceof String text ? text.getBytes() : (byte[]) fields[at + 1];
        varint(out, number * 8 + 2);
        varint(out, bytes.length);
        out.writeBytes(bytes);
      }
    }
    return out.toByteArray();
  }

  static byte[] sign(String tag, byte[] payload) throws Exception {
    var signature = Signature.getInstance("Ed25519");
    signature.initSign(key);
    signature.update((tag + "\n").getBytes());
    signature.update(payload);
    return message(1, payload, 2, publicKey, 3, signature.sign());
  }

  /// Returns the node's status, and creates an access token for that node that is valid for ten minutes (access.proto).
  static String connect() throws Exception {
    accessToken = "";
    String status = send("/v1/status", null, HttpResponse.BodyHandlers.ofString());
    byte[] token = message(1, HexFormat.of().parseHex(valueAfter("\"chain_id\":\"", status)), 2, party,
        3, valueAfter("\"participant\":\"", status), 4, System.currentTimeMillis() + 600_000);
    accessToken = Base64.getEncoder().encodeToString(sign("kimberlite/v1/read-pass", token));
    return status;
  }

  /// Returns the result of `request`. Retries on the next node if there is no response or the result is null.
  static String retry(Callable<String> request) throws Exception {
    for (int tries = 0; tries < TRIES_MAX; tries++) {
      try {
        String result = request.call();
        if (result != null) return result;
      } catch (IOException error) {
        System.err.println(nodes.get(0) + " " + error);
      }
      Collections.rotate(nodes, -1);
      Thread.sleep(1000);
    }
    throw new IOException("No node returned an outcome. You can safely run this command again today (UTC).");
  }

  static String submit(byte[] signed) throws Exception {
    connect();
    String response = send("/v1/envelope", signed, HttpResponse.BodyHandlers.ofString());
    return List.of("final", "refused").contains(valueAfter("\"outcome\":\"", response)) ? response : null;
  }

  public static void main(String[] arguments) throws Exception {
    nodes = Arrays.asList(arguments[0].split(","));
    party = arguments[1];
    String keyFile = Files.readString(Path.of(arguments[2])), number = arguments[3];
    String seed = HexFormat.of().formatHex(Base64.getDecoder().decode(valueAfter("kimberlite-key-v1 ", keyFile)));
    key = KeyFactory.getInstance("Ed25519").generatePrivate(
        new PKCS8EncodedKeySpec(HexFormat.of().parseHex("302e020100300506032b657004220420" + seed)));
    publicKey = HexFormat.of().parseHex(valueAfter("# public key ", keyFile));
    var text = HttpResponse.BodyHandlers.ofString();

    String chain = valueAfter("\"chain_id\":\"", retry(Client::connect));
    byte[] chainId = HexFormat.of().parseHex(chain);
    long today = System.currentTimeMillis() / 86_400_000;

    // Build a CertificateIssue (event.proto) that exports 8.00 carats worth US$ 1,200.00, mined by PARTY, to India.
    // Dates are days since 1970-01-01.
    byte[] goods = message(1, "710231", 2, 800, 3, 120_000);
    byte[] certificate = message(1, number, 2, party + "-AUTHORITY", 3, "IN", 4, 1, 5, party, 6, 800, 7, 120_000, 8, 1,
        9, goods, 11, today, 12, today + 60, 13, party + "-TRADER-01", 14, "IN-TRADER-01");
    // Derive the nonce from the certificate number. A second run on the same day then sends identical bytes, which the
    // ledger accepts only once.
    byte[] nonce = Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(number.getBytes()), 16);
    byte[] envelope = message(1, chainId, 2, party, 3, (today + 2) * 86_400_000, 4, nonce, 5, message(20, certificate));
    // Sign only once. If a response is lost, the ledger may already have the envelope, so only the same bytes are safe
    // to resend.
    byte[] signed = sign("kimberlite/v1/envelope-signature", envelope);
    String response = retry(() -> submit(signed));
    System.out.print(response);
    if (!response.contains("\"outcome\":\"final\"")) System.exit(1);
    System.out.print(send("/v1/record/certificate/" + number, null, text));

    // Resume from the index saved in log-place. An index is valid on every node, but only within one network.
    var file = Path.of("log-place");
    String[] position = Files.exists(file) ? Files.readString(file).strip().split(" ") : new String[] {chain, "0"};
    if (!position[0].equals(chain))
      throw new IllegalStateException("The file log-place is from another network. Delete it to start again.");
    long sent = Long.parseLong(valueAfter("\"log_index\":", response));
    if (Long.parseLong(position[1]) > sent) System.exit(0);  // An earlier run has already read past this event.
    var log = send("/v1/log?from=" + position[1], null, HttpResponse.BodyHandlers.ofLines());
    for (var line : (Iterable<String>) log.filter(each -> each.startsWith("data: "))::iterator) {
      System.out.println(line.substring(6));
      if (!line.contains("\"block\":")) continue;
      // A block record follows its events. A real client commits those events and the next index in one transaction.
      long index = Long.parseLong(valueAfter("\"index\":", line));
      Files.writeString(file, chain + " " + (index + 1) + "\n");
      if (index > sent) System.exit(0);
    }
  }
}
