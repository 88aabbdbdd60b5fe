// The lock of go-zookeeper, whose caller tries again after a connection error.
package main

import (
	"log"
	"os"
	"strings"
	"time"

	"github.com/samuel/go-zookeeper/zk"
)

func main() {
	conn, _, err := zk.Connect(strings.Split(os.Getenv("ZOOKEEPER"), ","), 10*time.Second)
	if err != nil {
		log.Fatal(err)
	}
	defer conn.Close()
	lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
	for err = lock.Lock(); err == zk.ErrConnectionClosed; {
		err = lock.Lock()
	}
	if err == nil {
		err = lock.Unlock()
	}
	if err != nil {
		log.Fatal(err)
	}
}
