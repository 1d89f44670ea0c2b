// Example Kimberlite client: signs and submits an event, reads its certificate, and follows the log up to that event.
//
//     java Client.java NODE PARTY KEYFILE NUMBER [issue|ship|confirm]
//
// Example arguments: http://127.0.0.1:7300 BW keys/BW/body-BW-AUTHORITY.key BW-0000001
//
// NODE must be your own government's node, because it sees the price and encodes what you sign. Other nodes may follow
// it, separated by commas, and get only the signed event. Requires only JDK 17 or later.
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.*;
import java.nio.file.*;
import java.security.*;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.LocalDate;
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

  /// Returns the JSON scalar that follows `prefix` in `text`, or "" if there is none. Use a JSON library in a real
  /// client.
  static String valueAfter(String prefix, String text) {
    var found = Pattern.compile(prefix + "([^\\s\",}]+)").matcher(text);
    return found.find() ? found.group(1) : "";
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
    throw new IOException("No node returned an outcome. You can safely run this command again.");
  }

  static String submit(byte[] signed) throws Exception {
    connect();
    String response = send("/v1/envelope", signed, HttpResponse.BodyHandlers.ofString());
    return List.of("final", "refused").contains(valueAfter("\"outcome\":\"", response)) ? response : null;
  }

  /// Returns an event as JSON. The exporter issues and ships, and India confirms. Without its trader's acknowledgement,
  /// an office must give a cause.
  static String event(String number, String step) {
    String template = switch (step) {
      case "issue" -> """
          {"action": "cert.issue", "number": "%1$s", "importer": "IN", "basis": "production", "origin": "%2$s",
           "carats": "8.00", "usd": "1200.00", "parcels": 1,
           "hs": [{"hs": "710231", "carats": "8.00", "usd": "1200.00"}],
           "exporter_trader": "%2$s-TRADER-01", "importer_trader": "IN-TRADER-01"}""";
      case "ship" -> """
          {"action": "cert.ship", "number": "%1$s", "seals": ["SEAL-%1$s"]}""";
      case "confirm" -> """
          {"action": "receipt.confirm", "number": "%1$s", "carats": "8.00", "cause": "The importer signed on paper"}""";
      default -> throw new IllegalArgumentException("The last argument must be issue, ship or confirm.");
    };
    return template.formatted(number, party);
  }

  /// Has the node fill in the defaults, encrypt the price if necessary, check the event, and encode it.
  static byte[] encode(String event) throws Exception {
    String request = "{\"key\": \"%s\", \"day\": \"%s\", \"try\": true, \"events\": [%s]}"
        .formatted(HexFormat.of().formatHex(publicKey), LocalDate.now(), event);
    String entry = send("/v1/complete", request.getBytes("UTF-8"), HttpResponse.BodyHandlers.ofString());
    if (entry.contains("\"on_ledger\":true")) {
      System.out.println("The ledger already has this event.");
      System.exit(0);
    }
    String bytes = valueAfter("\"bytes\":\"", entry);
    if (bytes.isEmpty() || !entry.contains("\"stops\":[]"))
      throw new IllegalStateException("Nothing was signed: " + entry);
    var warnings = Pattern.compile("\"doubt\":.*?\"text\":\"(.*?)\"[,}]").matcher(entry);
    while (warnings.find()) System.err.println("warning: " + warnings.group(1));
    return HexFormat.of().parseHex(bytes);
  }

  /// Returns a SignedEnvelope (envelope.proto). It uses only the first node, and never fails over.
  static byte[] signEvent(String number, String step) throws Exception {
    String status = connect(), host = valueAfter("\"participant\":\"", status);
    if (!host.equals(party))
      throw new IllegalStateException("The first node belongs to " + host + ". Name your own government's node first.");
    byte[] chainId = HexFormat.of().parseHex(valueAfter("\"chain_id\":\"", status));
    long notAfterMs = (System.currentTimeMillis() / 86_400_000 + 2) * 86_400_000;
    byte[] nonce = Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest((number + "." + step).getBytes()), 16);
    byte[] envelope = message(1, chainId, 2, party, 3, notAfterMs, 4, nonce, 5, encode(event(number, step)));
    return sign("kimberlite/v1/envelope-signature", envelope);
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

    // Sign only once, and store the result before sending it. If a response is lost, the ledger may already have the
    // envelope, so only the same bytes are safe to resend.
    String step = arguments.length > 4 ? arguments[4] : "issue";
    var stored = Path.of(number + "." + step + ".signed");
    if (!Files.exists(stored)) Files.write(stored, signEvent(number, step));
    byte[] signed = Files.readAllBytes(stored);
    String chain = valueAfter("\"chain_id\":\"", retry(Client::connect));
    String response = retry(() -> submit(signed));
    System.out.print(response);
    if (!response.contains("\"outcome\":\"final\""))
      throw new IllegalStateException("The ledger refused the event. To sign a new one, delete " + stored + ".");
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
