import java.io.BufferedReader;
import java.io.InputStreamReader;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Starts a server for each zoo.cfg that a line of the input names, prints how that went, and stops it. */
public class Starts extends QuorumPeerMain {
  private String outcome;

  @Override
  protected QuorumPeer getQuorumPeer() throws SaslException {
    return new QuorumPeer() {
      /** The server has loaded its data, and is about to vote. */
      @Override
      public void run() {
        outcome = "started 0x" + Long.toHexString(getCurrentVote().getZxid());
        shutdown();
      }
    };
  }

  public static void main(String[] arguments) {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String path : (Iterable<String>) input.lines()::iterator) {
      Starts server = new Starts();
      try {
        server.initializeAndRun(new String[] {path});
        System.out.println(server.outcome);
      } catch (Throwable error) {
        System.out.println(("refused " + error + " / " + error.getCause()).replaceAll("[^ -~]", "?"));
      }
    }
    System.exit(0);
  }
}
