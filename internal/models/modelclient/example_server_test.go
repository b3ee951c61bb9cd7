package modelclient_test

import (
	"bufio"
	"bytes"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"

	"ticketing/internal/models/modelclient"
	"ticketing/test/testutil/tool"
)

// startExampleServer starts examples/model-server as its README says, and returns the endpoint's URL.
func startExampleServer(t *testing.T, key string) string {
	var log bytes.Buffer
	server := exec.CommandContext(t.Context(), "python3", "../../../examples/model-server/server.py", "--port", "0")
	server.Env, server.Stderr = append(os.Environ(), "MODEL_SERVER_KEY="+key), &log
	stdout, err := server.StdoutPipe()
	if err == nil {
		err = server.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Wait() // killed by the test's context
		if t.Failed() {
			t.Log(log.String())
		}
	})
	line, _ := bufio.NewReader(stdout).ReadString('\n')
	url, ok := strings.CutPrefix(strings.TrimSpace(line), "Listening on ")
	if !ok {
		t.Fatalf("the server printed %q", line)
	}
	return url
}

func TestModerationsWithExampleServer(t *testing.T) {
	tool.Need(t, "python3")
	t.Parallel()
	const key = "key-of-the-example-server"
	endpoint := modelclient.Endpoint{Format: modelclient.Moderations, URL: startExampleServer(t, key), Key: key}
	client := modelclient.New(&http.Client{})

	const polite, rude = "Thanks, the second step solved it for me. ", "STOP POSTING THIS. "
	for text, want := range map[string]modelclient.Outcome{
		polite:           modelclient.Clean,
		"":               modelclient.Clean,
		"[SEP] \x00 🎉 猫": modelclient.Clean,
		rude:             modelclient.Violation,
	} {
		answer, err := client.Classify(t.Context(), endpoint, modelclient.Text{Body: text})
		if err != nil || answer.Outcome != want || (len(answer.Labels) > 0) != (want == modelclient.Violation) {
			t.Errorf("%.50q: got %+v, %v; want outcome %v", text, answer, err, want)
		}
	}

	endpoint.Key = "wrong"
	_, err := client.Classify(t.Context(), endpoint, modelclient.Text{Body: polite})
	if failure, ok := errors.AsType[*modelclient.Error](err); !ok || failure.Kind != modelclient.Unauthorized {
		t.Errorf("wrong key: got %v, want Unauthorized", err)
	}
}
