// Package seaweedfs runs a real S3-compatible server on loopback. It uses the SeaweedFS that .ci/deps installs.
package seaweedfs

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"ticketing/config"
	"ticketing/internal/freeport"
	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/tool"
)

// The bucket, and the only keys that may use it.
const (
	Bucket    = "images"
	AccessKey = "test-access-key"
	SecretKey = "test-secret-key"
)

const program = ".ci/seaweedfs/env/bin/weed"

const identities = `{"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
	"credentials": [{"accessKey": "` + AccessKey + `", "secretKey": "` + SecretKey + `"}]}]}`

// A Server has one empty bucket at first, and runs until its test ends.
type Server struct {
	Endpoint string // a URL

	tb      testing.TB
	process *os.Process
	client  *minio.Client
}

// Start returns when the bucket accepts writes, which takes about 15 seconds, but little CPU.
func Start(tb testing.TB) *Server {
	tb.Helper()
	tool.Need(tb, program)

	s, dir := &Server{tb: tb}, tb.TempDir()
	s.must(os.WriteFile(filepath.Join(dir, "s3.json"), []byte(identities), 0o600))
	log, err := os.Create(filepath.Join(dir, "log"))
	s.must(err)
	defer log.Close()
	cmd := exec.CommandContext(context.Background(), checkout.Path(program), s.arguments()...)
	cmd.Dir, cmd.Stderr, cmd.SysProcAttr = dir, log, processAttributes()
	// It inherits no keys or proxies. One volume is enough.
	cmd.Env = []string{"HOME=" + dir, "TMPDIR=" + dir, "WEED_MASTER_VOLUME_GROWTH_COPY_1=1"}
	if err := cmd.Start(); err != nil {
		tb.Fatalf("%v; run make deps", err)
	}
	s.process = cmd.Process
	exited := make(chan struct{})
	go func() {
		_ = cmd.Wait() // it is killed
		close(exited)
	}()
	tb.Cleanup(func() {
		_ = cmd.Process.Kill() // unless it has exited
		<-exited
		output, _ := os.ReadFile(log.Name())
		if tb.Failed() {
			tb.Logf("the end of SeaweedFS's log:\n%s", output[max(0, len(output)-6000):])
		}
	})
	poll.Until(tb, "SeaweedFS accepts writes", func() bool {
		select {
		case <-exited:
			tb.Fatal("SeaweedFS has exited")
		case <-time.After(100 * time.Millisecond):
		}
		return s.writable()
	})
	return s
}

// arguments chooses the ports, and creates the client.
func (s *Server) arguments() []string {
	args := []string{"server", "-s3", "-ip=127.0.0.1", "-dir=.", "-s3.config=s3.json", "-s3.port.iceberg=0",
		"-master.peers=none", "-master.telemetry=false", "-master.volumeSizeLimitMB=256", "-volume.max=16",
		"-volume.minFreeSpace=0", "-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock"}
	for _, flag := range []string{"master.port", "master.port.grpc", "volume.port", "volume.port.grpc", "filer.port",
		"filer.port.grpc", "s3.port.grpc", "s3.port"} {
		address, err := freeport.Address()
		s.must(err)
		_, port, _ := net.SplitHostPort(address)
		if service, ok := strings.CutSuffix(flag, ".port.grpc"); ok { // no flag moves these sockets
			s.tb.Cleanup(func() { _ = os.Remove(fmt.Sprintf("/tmp/seaweedfs-%s-grpc-%s.sock", service, port)) })
		}
		args, s.Endpoint = append(args, fmt.Sprintf("-%s=%s", flag, port)), "http://127.0.0.1:"+port
	}
	var err error
	s.client, err = minio.New(strings.TrimPrefix(s.Endpoint, "http://"), &minio.Options{
		MaxRetries: 1,
		Region:     "us-east-1",
		Creds:      credentials.NewStaticV4(AccessKey, SecretKey, ""),
	})
	s.must(err)
	return args
}

// writable writes several times, because a new master admits one write, and stalls the next until it has warmed up.
func (s *Server) writable() bool {
	ctx, cancel := context.WithTimeout(s.tb.Context(), 30*time.Second)
	defer cancel()
	_ = s.client.MakeBucket(ctx, Bucket, minio.MakeBucketOptions{}) // an earlier attempt may have made it
	for range 4 {
		_, err := s.client.PutObject(ctx, Bucket, "probe", strings.NewReader("probe"), 5, minio.PutObjectOptions{})
		if err != nil {
			return false
		}
	}
	return s.client.RemoveObject(ctx, Bucket, "probe", minio.RemoveObjectOptions{}) == nil
}

func (s *Server) must(err error) {
	s.tb.Helper()
	if err != nil {
		s.tb.Fatal(err)
	}
}

// Configure makes a node in this process use the bucket.
func (s *Server) Configure(cfg *config.Config) {
	cfg.S3Endpoint = s.Endpoint
	cfg.S3Bucket = Bucket
	cfg.S3AccessKey = AccessKey
	cfg.S3SecretKey = SecretKey
}

// Env returns the environment variables that make the binary use the bucket.
func (s *Server) Env() []string {
	return []string{"TICKETING_S3_ENDPOINT=" + s.Endpoint, "TICKETING_S3_BUCKET=" + Bucket,
		"TICKETING_S3_ACCESS_KEY=" + AccessKey, "TICKETING_S3_SECRET_KEY=" + SecretKey}
}

// Keys returns the keys of all objects in the bucket.
func (s *Server) Keys() (keys []string) {
	s.tb.Helper()
	for object := range s.client.ListObjectsIter(s.tb.Context(), Bucket, minio.ListObjectsOptions{Recursive: true}) {
		s.must(object.Err)
		keys = append(keys, object.Key)
	}
	return keys
}

// Pause makes the server hang: it accepts connections, but responds only after Resume.
func (s *Server) Pause() {
	s.must(s.process.Signal(syscall.SIGSTOP))
	poll.Until(s.tb, "all threads of SeaweedFS have stopped", func() bool {
		pid, _ := syscall.Wait4(s.process.Pid, nil, syscall.WUNTRACED|syscall.WNOHANG, nil)
		return pid == s.process.Pid
	})
}

// Resume ends a Pause.
func (s *Server) Resume() { s.must(s.process.Signal(syscall.SIGCONT)) }
