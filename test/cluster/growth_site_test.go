//go:build chaos

package cluster

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/manual"
	"ticketing/test/testutil/seaweedfs"
	"ticketing/test/testutil/testimage"
)

// A growingSite is a server with images, email, backups and a script, which an operator runs by the manual. Its nodes
// stand for the manual's machines 10.0.0.1 to 10.0.0.5.
type growingSite struct {
	*Cluster
	t      *testing.T
	mails  *mailtest.Server
	bucket *seaweedfs.Server

	images  map[string]string // the content of every uploaded image, by its ID
	members int               // how many have signed up
	member  *Client
	post    string
}

const growingSettings = `dev: true
data: %q
http: %q
shards: 4
limits: 0
cache: 8
memtable: 4
public:
  url: https://forum.example.org
hosts: [forum.example.org, 127.0.0.1]
smtp:
  url: smtp://%s
  from: forum@example.org
backup:
  to: s3://%s/backups
  every: 5s
  keep: 2
s3:
  endpoint: %s
  access_key: %s
  secret_key: %s
`

// startGrowingSite starts the single node n1.
func startGrowingSite(t *testing.T) *growingSite {
	s := &growingSite{
		t:      t,
		mails:  mailtest.New(t, mailtest.Plain),
		bucket: seaweedfs.Start(t),
		images: map[string]string{},
	}
	s.Cluster = &Cluster{tb: t, dir: t.TempDir(), shards: 4}
	s.Net = newNetwork(t, s.owner, func(string) bool { return false })
	t.Cleanup(s.end)
	for i := range 5 {
		name := "n" + strconv.Itoa(i+1)
		s.nodes = append(s.nodes, &Node{
			Name:   name,
			Dir:    filepath.Join(s.dir, "data-"+name),
			URL:    "http://" + freeAddress(t),
			Peer:   freeAddress(t),
			tb:     t,
			config: filepath.Join(s.dir, name+".yaml"),
		})
	}

	n1 := s.Node("n1")
	n1.config = filepath.Join(s.dir, "node.yaml")
	settings := fmt.Sprintf(growingSettings, n1.Dir, strings.TrimPrefix(n1.URL, "http://"), s.mails.Addr,
		seaweedfs.Bucket, s.bucket.Endpoint, seaweedfs.AccessKey, seaweedfs.SecretKey)
	if err := os.WriteFile(n1.config, []byte(settings), 0o600); err != nil {
		t.Fatal(err)
	}
	s.run("ticketing cluster init --config node.yaml")
	s.start("n1")

	s.run(`ticketing plugin new my-rule --lang javascript
		ticketing plugin test my-rule
		ticketing plugin push my-rule my-rule/my-rule.wasm
		ticketing plugin activate my-rule v1 --config my-rule/config.json`)
	s.Operator().must(t, n1, http.StatusOK, http.MethodPatch, "/api/site", map[string]bool{"imageUploads": true})
	topic := map[string]string{"title": "A thread", "body": "About nothing much."}
	s.post = s.Operator().must(t, n1, http.StatusCreated, http.MethodPost, "/api/posts", topic).Str("id")
	return s
}

func (s *growingSite) start(names ...string) {
	for _, name := range names {
		s.Node(name).Start()
	}
	for _, name := range names {
		s.Node(name).WaitReady()
	}
}

var (
	manualPeer      = regexp.MustCompile(`10\.0\.0\.(\d):7000`)
	manualDirectory = regexp.MustCompile(`root@10\.0\.0\.(\d):/var/lib/ticketing`)
	manualAdvertise = regexp.MustCompile(`--advertise 10\.0\.0\.(\d)`)
)

// try runs commands of the manual in the operator's directory, with this site's addresses and paths. The nodes run
// in development mode, which serves plain HTTP.
func (s *growingSite) try(commands string) (string, error) {
	nodeIn := func(pattern *regexp.Regexp, text string) *Node {
		return s.Node("n" + pattern.FindStringSubmatch(text)[1])
	}
	script := fmt.Sprintf("ticketing() { %q \"$@\"; }; sudo() { \"$@\"; }; rsync() { cp \"$@\"; }\n", Binary(s.t))
	for line := range strings.Lines(strings.ReplaceAll(commands, "\\\n", "")) {
		line = manualDirectory.ReplaceAllStringFunc(line, func(m string) string { return nodeIn(manualDirectory, m).Dir })
		if manualAdvertise.MatchString(line) {
			n := nodeIn(manualAdvertise, line)
			line = strings.TrimSpace(line) + " --dev --http " + strings.TrimPrefix(n.URL, "http://") + "\n"
			line = strings.ReplaceAll(line, "/var/lib/ticketing", n.Dir)
		}
		line = strings.ReplaceAll(line, "/etc/ticketing/", "")
		script += manualPeer.ReplaceAllStringFunc(line, func(m string) string { return nodeIn(manualPeer, m).Peer })
	}

	cmd := exec.CommandContext(s.t.Context(), "bash", "-euc", script)
	cmd.Dir = s.dir
	cmd.Env = append(os.Environ(), "HOME="+s.dir, "XDG_CONFIG_HOME="+s.dir, "TICKETING_URL="+s.Node("n1").URL,
		"TICKETING_EMAIL="+operatorEmail, "TICKETING_PASSWORD="+operatorPassword)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (s *growingSite) run(commands string) string {
	s.t.Helper()
	out, err := s.try(commands)
	if err != nil {
		s.t.Fatalf("%s\n%v: %s", commands, err, out)
	}
	return out
}

// restartEach follows the manual's rolling restart on every running node.
func (s *growingSite) restartEach() {
	s.t.Helper()
	steps := strings.Split(manual.Steps(s.t, "clusters.md", "Rolling restart", 1)[0], "\n")
	if len(steps) != 3 || !strings.Contains(steps[1], "systemctl restart") {
		s.t.Fatalf("the rolling restart has changed: %q", steps)
	}
	for _, n := range s.Live() {
		s.run(strings.ReplaceAll(steps[0], "n2", n.Name))
		n.Stop()
		s.start(n.Name)
		s.run(steps[2])
	}
}

// check tests images, email and the script through every running node, and waits for a new backup.
func (s *growingSite) check(when string) {
	s.t.Helper()
	s.t.Log("checking the site", when)
	before := s.backups()
	for _, n := range s.Live() {
		s.checkEmail(n)
		s.checkScript(n)
		s.upload(n)
	}
	for _, n := range s.Live() {
		for id, want := range s.images {
			if got := s.download(n, id); got != want {
				s.t.Errorf("%s serves %d bytes for image %s, want %d", n.Name, len(got), id, len(want))
			}
		}
	}

	// The first new backup may have begun before the check.
	for range 2 {
		s.until("a backup is made "+when, func() bool {
			return slices.ContainsFunc(s.backups(), func(key string) bool { return !slices.Contains(before, key) })
		})
		before = s.backups()
	}
}

func (s *growingSite) backups() []string {
	return slices.DeleteFunc(s.bucket.Keys(), func(key string) bool { return !strings.HasSuffix(key, ".tar.zst") })
}

func (s *growingSite) checkEmail(n *Node) {
	s.t.Helper()
	s.members++
	name := "member" + strconv.Itoa(s.members)
	s.member = s.SignUp(n, name)
	for s.mails.Next().To != name+"@example.org" { // others are alerts and notifications
	}
}

func (s *growingSite) checkScript(n *Node) {
	s.t.Helper()
	comments := "/api/posts/" + s.post + "/comments"
	text := map[string]string{"text": fmt.Sprintf("Remark %d: I doubt that there is a miracle cure.", s.members)}
	id := s.member.must(s.t, n, http.StatusCreated, http.MethodPost, comments, text,
		"Idempotency-Key", fmt.Sprintf("growth-script-%04d", s.members)).Str("id")

	var decided Reply
	s.until("the rules decide", func() bool {
		decided = s.Operator().mustEither(s.t, n, comments+"/"+id)
		return decided.Status == http.StatusOK && decided.Str("status") != "pending"
	})
	if decided.Str("status") != "held" || !strings.Contains(decided.Raw, "A moderator will review this.") {
		s.t.Errorf("through %s, the script has not held a comment: %s", n.Name, decided.Raw)
	}
}

func (s *growingSite) upload(n *Node) {
	s.t.Helper()
	s.Operator().must(s.t, n, http.StatusOK, http.MethodGet, "/api/users/me", nil) // renews an expired token
	api, err := client.New(n.URL, client.Options{Token: s.Operator().Token()})
	if err != nil {
		s.t.Fatal(err)
	}

	image, err := api.UploadImage(s.t.Context(), testimage.JPEG(testimage.Photo(uint64(len(s.images)), 160, 120)))
	if err != nil {
		s.t.Fatalf("uploading through %s: %v", n.Name, err)
	}
	s.images[image.ID.String()] = s.download(n, image.ID.String())
}

func (s *growingSite) download(n *Node, id string) string {
	s.t.Helper()
	url := s.Operator().must(s.t, n, http.StatusOK, http.MethodGet, "/api/images/"+id, nil).Str("url")
	path := strings.TrimPrefix(url, "https://forum.example.org")
	return s.Operator().must(s.t, n, http.StatusOK, http.MethodGet, path, nil).Raw
}
