import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The same twenty tests, each on an empty tree, with the fixture and with Curator's server. */
class TwentyTests {
  static void test(String connectString) throws Exception {
    try (CuratorFramework client = CuratorFrameworkFactory.newClient(connectString, new RetryForever(100))) {
      client.start();
      client.create().forPath("/a", "x".getBytes());
      assertEquals("x", new String(client.getData().forPath("/a")));
    }
  }
}

class WithZablab {
  @RegisterExtension final Zablab zookeeper = new Zablab();

  @RepeatedTest(20)
  void test() throws Exception {
    TwentyTests.test(zookeeper.getConnectString());
  }
}

class WithTestingServer {
  @RepeatedTest(20)
  void test() throws Exception {
    try (TestingServer server = new TestingServer()) {
      TwentyTests.test(server.getConnectString());
    }
  }
}
