using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Audit;

/// <summary>A failed login counts once, whether its service, PAM or the audit system reports it, or several of them.</summary>
public sealed class RepeatedLoginTests
{
    private const string Header = "<38>Dec  1 10:00:00 web-1 ";
    private const string Sshd = Header + "sshd-session[8]: Failed password for kim from 203.0.113.9 port 4711 ssh2";
    private const string Ftp = Header + "vsftpd[9]: [kim] FAIL LOGIN: Client \"::ffff:203.0.113.9\"";
    private const string Pam = Header + "vsftpd[9]: pam_unix(vsftpd:auth): authentication failure; logname= uid=0 euid=0 tty=ftp "
        + "ruser=kim rhost=203.0.113.9  user=kim";

    private const string Audit = "node=web-1.example.org type=USER_LOGIN msg=audit(1796119200.123:456): pid=8 uid=0 "
        + "msg='op=login acct=\"kim\" exe=\"/usr/sbin/sshd\" hostname=? addr=203.0.113.9 terminal=ssh res=failed'";

    [Theory]
    [InlineData("1 0 1 0", Sshd, Audit, Sshd, Audit)]
    [InlineData("1 1 0 1 0 1", Pam, Ftp, Pam, Ftp, Pam, Ftp)]
    [InlineData("1 1 1 1", Pam, Pam, Audit, Audit)]
    [InlineData("1 1", Sshd, Pam)]
    [InlineData("1 1", Ftp, Audit)]
    public void Only_the_lines_of_a_service_count_once_it_has_reported_an_address(string expected, params string[] lines)
    {
        foreach (var isParsedElsewhere in new[] { false, true })
        {
            var earlier = new EventMemory();
            Assert.Equal(expected, string.Join(' ', lines.Select(line => Counts(earlier, line, isParsedElsewhere) ? 1 : 0)));
        }
    }

    [Theory]
    [InlineData("web-1", "web-2", 0, "192.0.2.1")]
    [InlineData("203.0.113.9", "203.0.113.8", 0, "192.0.2.1")]
    [InlineData("kim", "kim", 601, "192.0.2.1")]
    [InlineData("kim", "kim", 0, "192.0.2.2")]
    public void Another_host_address_time_or_sender_hides_nothing(string text, string other, int seconds, string peer)
    {
        var earlier = new EventMemory();
        Counts(earlier, Ftp);
        Assert.False(Counts(earlier, Pam));
        Assert.True(Counts(earlier, Pam.Replace(text, other, StringComparison.Ordinal), seconds: seconds, peer: peer));
    }

    private static bool Counts(EventMemory earlier, string line, bool isElsewhere = false, int seconds = 0, string peer = "192.0.2.1")
    {
        var now = (1_796_119_200L + seconds) * 1_000_000_000;
        Assert.True(IpAddress.TryParse(peer, out var sender));
        var context = new ReceiveContext
        {
            Trusted = new() { Nanoseconds = now },
            ReceivedWallNanoseconds = now,
            PeerAddress = sender,
            Earlier = isElsewhere ? null : earlier,
        };
        var (draft, parsed) = (new EventDraft(), new EncodedEvent());
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line), context, draft);
        Assert.Equal(("login", EventOutcome.Failure), (draft.Action?.Text, draft.Outcome));
        parsed.Set(draft);
        if (isElsewhere && EventMemory.Completes(parsed)) earlier.Complete(draft, sender);
        else if (isElsewhere) earlier.Observe(parsed, parsed.View);
        return !draft.Flags.HasFlag(EventFlags.SameAttempt);
    }
}
