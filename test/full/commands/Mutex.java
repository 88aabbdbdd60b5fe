import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.curator.retry.RetryNTimes;

/** The only contender must get the lock. With an argument, it removes what an earlier attempt has created. */
public class Mutex {
  static class TidyDriver extends StandardLockInternalsDriver {
    @Override
    public String createsTheLock(CuratorFramework client, String path, byte[] data) throws Exception {
      String own = super.createsTheLock(client, path, data);
      String prefix = own.substring(0, own.length() - 10);
      for (String child : client.getChildren().forPath("/mutex")) {
        String other = "/mutex/" + child;
        if (other.startsWith(prefix) && !other.equals(own)) client.delete().quietly().forPath(other);
      }
      return own;
    }
  }

  public static void main(String[] args) throws Exception {
    String servers = System.getenv("ZOOKEEPER");
    try (CuratorFramework client = CuratorFrameworkFactory.newClient(servers, new RetryNTimes(10, 100))) {
      client.start();
      client.create().idempotent().forPath("/mutex", new byte[0]);
      InterProcessMutex mutex =
          new InterProcessMutex(client, "/mutex", args.length > 0 ? new TidyDriver() : new StandardLockInternalsDriver());
      if (!mutex.acquire(6, TimeUnit.SECONDS)) throw new AssertionError("the only contender has timed out");
      mutex.release();
    }
  }
}
