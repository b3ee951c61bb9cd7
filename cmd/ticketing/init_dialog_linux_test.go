package main

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"golang.org/x/sys/unix"

	"ticketing/cmd/ticketing/setup"
	"ticketing/test/testutil/mailtest"
	wait "ticketing/test/testutil/poll"
)

// typist runs a command on a pseudo-terminal.
type typist struct {
	t        *testing.T
	keyboard *os.File
	device   *os.File // the command's end
	display  *bufio.Reader
	screen   strings.Builder // everything that was shown, including echoed input
	stdout   bytes.Buffer
	exit     chan int
}

func startOnTerminal(t *testing.T, args ...string) *typist {
	t.Helper()
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		t.Fatal("no pseudo-terminals:", err)
	}
	p := &typist{t: t, keyboard: os.NewFile(uintptr(fd), "ptmx"), exit: make(chan int, 1)}
	t.Cleanup(func() { p.keyboard.Close() })
	if err := unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0); err != nil {
		t.Fatal(err)
	}
	number, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	if err != nil {
		t.Fatal(err)
	}
	if p.device, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.device.Close() })
	if err := p.keyboard.SetDeadline(time.Now().Add(2 * time.Minute)); err != nil {
		t.Fatal(err)
	}

	p.display = bufio.NewReader(p.keyboard)
	go func() { p.exit <- run(args, p.device, &p.stdout, p.device) }()
	return p
}

func (p *typist) expect(text string) {
	p.t.Helper()
	for start := p.screen.Len(); !strings.HasSuffix(p.screen.String()[start:], text); {
		b, err := p.display.ReadByte()
		if err != nil {
			p.t.Fatalf("waiting for %q: %v\n%s", text, err, &p.screen)
		}
		p.screen.WriteByte(b)
	}
}

func (p *typist) answer(prompt, text string) {
	p.t.Helper()
	p.expect(prompt)
	fmt.Fprintln(p.keyboard, text)
}

func (p *typist) answerSecret(text string) {
	p.t.Helper()
	p.expect("(not shown): ")
	wait.Until(p.t, "echo is off", func() bool {
		state, err := unix.IoctlGetTermios(int(p.device.Fd()), unix.TCGETS)
		return err == nil && state.Lflag&unix.ECHO == 0
	})
	fmt.Fprintln(p.keyboard, text)
}

func (p *typist) wantExit(want int) {
	p.t.Helper()
	select {
	case code := <-p.exit:
		if code != want {
			p.t.Fatalf("exit code %d\n%s", code, &p.screen)
		}
	case <-time.After(2 * time.Minute):
		p.t.Fatalf("the command still waits\n%s", &p.screen)
	}
}

func TestInitDialog(t *testing.T) {
	smtp := mailtest.New(t, mailtest.STARTTLS)
	initArgs(t)
	p := startOnTerminal(t, "init", "--config", "node.yaml")
	p.answer("Public address: ", "example.org/forum")
	p.expect("its own host name")
	p.answer("Public address: ", " https://Forum.Example.org/ ")
	p.answer("HTTPS (1-4): ", "")
	p.answer("HTTPS (1-4): ", "2")

	p.answer("Mail server [none]: ", smtp.Addr)
	p.answer("User name [none]: ", mailtest.User)
	p.answerSecret("wrong secret")
	p.answer("Sender address [noreply@forum.example.org]: ", "Forum <forum@example.org>")
	p.expect("535")
	p.answer("Choice [1]: ", "")
	p.answer("Mail server [smtp://"+smtp.Addr+"]: ", "")
	p.answer("User name [mailer]: ", "")
	p.answerSecret(mailtest.Password)
	p.answer("Sender address [Forum <forum@example.org>]: ", "")
	p.expect("accepts these settings")

	p.answer("data-backups]: ", "data/backups")
	p.answer("data-backups]: ", "")
	p.answer("Encrypt backups [yes]: ", "")
	p.answer("when you have saved it: ", "")
	p.wantExit(0)

	keys := regexp.MustCompile(`AGE-SECRET-KEY-\w+`).FindAllString(p.screen.String()+p.stdout.String(), -1)
	if len(keys) != 1 || strings.Contains(p.screen.String(), " secret") {
		t.Fatalf("the key is not shown once, or a password is:\n%s", &p.screen)
	}
	identity, err := age.ParseX25519Identity(keys[0])
	if err != nil {
		t.Fatal(err)
	}
	cfg := initialized(t)
	if cfg.BackupRecipient != identity.Recipient().String() || cfg.PublicURL != "https://forum.example.org" ||
		cfg.SMTPURL != "smtp://mailer:mail%20secret@"+smtp.Addr {
		t.Errorf("%+v", cfg)
	}
	for path, content := range snapshot(t) {
		if strings.Contains(content, keys[0]) {
			t.Errorf("%s contains the private key", path)
		}
	}
}

func TestInitDialogAfterFailedMailCheck(t *testing.T) {
	for choice, want := range map[string]string{"2": "smtp://127.0.0.1:1", "3": ""} {
		p := startOnTerminal(t, initArgs(t, "--smtp.server=", "--backup.to", "none")...)
		p.answer("Mail server [none]: ", "127.0.0.1:1")
		p.answer("User name [none]: ", "")
		p.answer("Sender address [noreply@forum.example.org]: ", "")
		p.answer("Choice [1]: ", choice)
		p.wantExit(0)

		warned := strings.Contains(p.stdout.String(), setup.WithoutMail)
		if cfg := initialized(t); cfg.SMTPURL != want || cfg.BackupTo != "" || warned != (want == "") {
			t.Errorf("choice %s: %+v\n%s", choice, cfg, &p.stdout)
		}
	}
}

func TestInitDialogAsksForTheBucketAgain(t *testing.T) {
	endpoint := bucketServer(t)
	p := startOnTerminal(t, initArgs(t, "--smtp.server=")...)
	p.answer("Mail server [none]: ", "")
	p.answer("data-backups]: ", "s3://backups/forum")
	p.answer("amazonaws.com: ", endpoint)
	p.answer("detect it): ", "local")
	p.answer("Access key: ", "unknown")
	p.answerSecret("hunter2")
	p.answer("Choice [1]: ", "")

	p.answer("[s3://backups/forum]: ", "")
	p.answer(endpoint+"]: ", "")
	p.answer("detect it): ", "local")
	p.answer("Access key [unknown]: ", "known")
	p.answerSecret("hunter2")
	p.answer("Encrypt backups [yes]: ", "no")
	p.wantExit(0)

	cfg := initialized(t)
	if cfg.S3AccessKey != "known" || cfg.BackupRecipient != "" || strings.Contains(p.screen.String(), "hunter2") {
		t.Errorf("%+v\n%s", cfg, &p.screen)
	}
}

func TestInitDialogEndsWithItsInput(t *testing.T) {
	p := startOnTerminal(t, initArgs(t, "--https=")...)
	p.expect("HTTPS (1-4): ")
	fmt.Fprint(p.keyboard, "\x04") // Ctrl-D
	p.expect("nothing was written")
	p.wantExit(1)
	if files := snapshot(t); len(files) != 1 {
		t.Errorf("%q", files)
	}
}

func TestInitScriptOnATerminalAsksNothing(t *testing.T) {
	startOnTerminal(t, initArgs(t)...).wantExit(0)

	p := startOnTerminal(t, initArgs(t, "--https=", "--no-input")...)
	p.expect("--https is required")
	p.wantExit(1)
}
