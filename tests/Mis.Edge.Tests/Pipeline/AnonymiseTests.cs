using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>Values become anonymous everywhere in an event, and only the key gives them back.</summary>
public sealed class AnonymiseTests : IDisposable
{
    private const string Line = "<38>Nov 14 22:13:20 web-1 sshd[7]: Failed password for alice from 192.0.2.77 port 5000 ssh2";

    private const string Mark = "labels.anonymised_in";

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-test-").FullName;

    private string KeyFile => Path.Combine(_directory, "pseudonyms.key");

    [Theory]
    [InlineData("drop", "<38>Nov 14 22:13:20 web-1 sshd[7]: Failed password for - from - port 5000 ssh2", "-", null)]
    [InlineData("mask", "<38>Nov 14 22:13:20 web-1 sshd[7]: Failed password for *** from 192.0.2.0 port 5000 ssh2", "***", "192.0.2.0")]
    public void A_value_is_dropped_or_masked(string how, string line, string user, string? address)
    {
        var pipeline = new TestPipeline($"pipeline:\n  - anonymise: {{fields: [user.name, source.ip], how: {how}}}");
        var changed = pipeline.Take(Line)!.Value;
        Assert.Equal((line, user), (changed.GetProperty("event.original").GetString(), changed.GetProperty("user.name").GetString()));
        Assert.Equal(address, changed.TryGetProperty("source.ip", out var ip) ? ip.GetString() : null);
        Assert.Equal(5000, changed.GetProperty("source.port").GetInt32());
        Assert.Equal(1, pipeline.Counter("massif_pipeline_changed_events_total{step=\"1\",kind=\"anonymise\"}"));
        Assert.Equal(StepResult.Passed, pipeline.TakeResult("<78>Nov 14 22:13:20 web-1 cron[9]: job done").Result); // Has neither.
    }

    [Theory]
    [InlineData("shop: failed for client 198.51.100.23.", "failed for client 198.51.100.0.")]
    [InlineData("shop: from [2001:DB8:1:2::7]:443 and src:2001:db8:3:4::8", "from [2001:db8:1::]:443 and src:2001:db8:3::")]
    [InlineData("shop: user/198.51.100.23:4000 host/198.51.100.24", "user/198.51.100.0:4000 host/198.51.100.0")]
    [InlineData("shop: GET /?q=a%20198.51.100.23 198.51.100.24.5000", "GET /?q=a%20198.51.100.0 198.51.100.0.5000")]
    [InlineData("shop: 127.0.0.1 has 1.3.6.1.4.1 in Add::Face at 2026:10:00:00", "127.0.0.1 has 1.3.6.1.4.1 in Add::Face at 2026:10:00:00")]
    [InlineData("""shop: {"message":"client\n198.51.100.23"}""", """{"message":"client\n198.51.100.0"}""")]
    [InlineData("""shop: {"user.name":"alice","message":"to ALICE@A.ORG"}""", """{"user.name":"***","message":"to ***@A.ORG"}""")]
    [InlineData("""shop: {"user.name":"émil","message":"ÉMIL %C3%89mil \u00c9mil"}""", """{"user.name":"***","message":"*** *** ***"}""")]
    [InlineData(
        "su: pam_unix(su:session): session opened for user carl(uid=1001) by bertha(uid=1000)",
        "pam_unix(su:session): session opened for user ***(uid=1001) by ***(uid=1000)")]
    [InlineData(
        "kernel: IN=eth0 OUT= SRC=198.51.100.23 DST=192.0.2.9 LEN=60 PROTO=TCP SPT=1 DPT=22",
        "IN=eth0 OUT= SRC=198.51.100.0 DST=192.0.2.9 LEN=60 PROTO=TCP SPT=1 DPT=22")]
    public void Other_spellings_other_users_and_addresses_in_text_are_replaced_too(string message, string expected)
    {
        var changed = Step("fields: [user.name, source.ip], how: mask").Take($"<14>Nov 14 22:13:20 web-1 {message}")!.Value;
        Assert.EndsWith($": {expected}", Of(changed, "event.original"), StringComparison.Ordinal);
        Assert.DoesNotMatch(@"(?i)alice|bertha|100\.2[34]", changed.GetRawText());
    }

    [Theory]
    [InlineData("""{"principalId":"AROAX:jdoe@a.org","arn":"arn:aws:sts::1:assumed-role/Admin/jdoe@a.org"}""", "null")]
    [InlineData("""{"principalId":"AROAX:jdoe@a.org"}""", "null")]
    [InlineData("""{"arn":"arn:aws:sts::1:federated-user/jdoe"}""", "null")]
    [InlineData("""{"sessionContext":{"sourceIdentity":"jdoe"}}""", "null")]
    [InlineData("""{"userName":"broker"}""", """{"roleSessionName":"jdoe","durationSeconds":900}""")]
    public void The_person_in_a_role_session_of_AWS_is_a_user_too(string identity, string request)
    {
        var changed = Step("fields: [user.name], how: mask").Take($$"""
            <14>Nov 14 22:13:20 web-1 cloudtrail: {"userIdentity":{{identity}},"eventTime":"2023-11-14T22:13:20Z",
            "eventSource":"sts.amazonaws.com","eventName":"AssumeRole","requestParameters":{{request}},"eventID":"1"}
            """.ReplaceLineEndings(""))!.Value;
        Assert.DoesNotMatch("jdoe|withheld", changed.GetRawText());
        Assert.Equal("AssumeRole", Of(changed, "event.code"));
    }

    [Theory]
    [InlineData("Mozilla/5.0 Chrome/120.0.0.0 Safari/537.36", "Mozilla/5.0 Chrome/120.0.0.0 Safari/537.36")]
    [InlineData("Bot/1.2.3.4 (+http://198.51.100.23/) a/198.51.100.24:4000", "Bot/1.2.3.4 (+http://-/) a/-:4000")]
    public void A_product_version_in_a_user_agent_is_no_address(string agent, string expected)
    {
        var changed = Step("fields: [source.ip], how: drop").Take(AccessLine("-", agent))!.Value;
        Assert.Equal(expected, Of(changed, "user_agent.original"));
        Assert.EndsWith($"\"{expected}\"", Of(changed, "event.original"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("source.ip", true)]
    [InlineData("user.name, source.ip", false)]
    public void An_unparsed_line_is_not_tagged_if_it_may_still_have_a_name(string fields, bool isTagged)
    {
        var changed = Step($"fields: [{fields}], how: drop").Take("<14>Nov 14 22:13:20 web-1 shop: alice at 198.51.100.23")!.Value;
        Assert.Equal("alice at -", Of(changed, "message"));
        Assert.Equal(isTagged, changed.GetRawText().Contains("\"anonymised\"", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("gateways: [{name: own, address: '127.0.0.1:7000', EXEMPTION}]", "MQTT messages")]
    [InlineData("containers: [{name: own, ledger: {channel: bills}, EXEMPTION}]", "signed ledger records")]
    public void What_no_step_can_change_needs_an_exemption(string input, string what)
    {
        const string Pipeline = "pipeline: [{anonymise: {fields: [user.name], how: mask}}]";
        Assert.Contains(what, Assert.Single(ErrorsOf(Pipeline, "")), StringComparison.Ordinal);
        Assert.Single(ErrorsOf(Pipeline, "anonymise: true"));
        Assert.Empty(ErrorsOf(Pipeline, "anonymise: false"));
        Assert.Empty(ErrorsOf("", ""));

        List<string> ErrorsOf(string pipeline, string exemption)
        {
            var (errors, text) = (new ConfigErrors(), input.Replace("EXEMPTION", exemption, StringComparison.Ordinal));
            Settings.EdgeOptions.Read(YamlDocument.Parse("node.yaml", $"{text}\n{pipeline}", errors)!);
            return [.. errors.Items.Select(error => error.Message)];
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1_500)]
    [InlineData(5_000)] // Too long for a field.
    public void The_labels_of_Windows_event_data_keep_no_value(int words)
    {
        var changed = Step("fields: [user.name, source.ip, process.command_line], how: mask").Take($$"""
            {"Hostname":"dc-1","EventID":5145,"Channel":"Security","SubjectUserName":"alice","IpAddress":"::ffff:192.0.2.77",
            "Home":"C:\\Users\\alice","CommandLine":"{{string.Concat(Enumerable.Repeat(@"\\secret", words))}}"}
            """.ReplaceLineEndings(""))!.Value;
        Assert.Equal("***", Of(changed, "labels.SubjectUserName"));
        Assert.DoesNotMatch(@"alice|192\.0\.2\.77|secret", changed.GetRawText());
    }

    [Theory]
    [InlineData("drop")]
    [InlineData("mask")]
    [InlineData("pseudonym")]
    public void A_user_name_does_not_change_the_address_of_the_attacker(string how)
    {
        Pseudonyms.CreateKey(KeyFile);
        var pipeline = Step($"fields: [user.name], how: {how}" + (how == "pseudonym" ? $", key_file: {KeyFile}" : ""));
        var changed = pipeline.Take(Line.Replace("alice", "invalid user 192.0.2.77", StringComparison.Ordinal))!.Value;
        Assert.Equal(("192.0.2.77", "event.original"), (Of(changed, "source.ip"), Of(changed, Mark)));
        Assert.NotEqual("192.0.2.77", Of(changed, "user.name"));
        Assert.False(pipeline.Take(Line)!.Value.TryGetProperty(Mark, out _));
    }

    [Theory]
    [InlineData("jndi", "q=${jndi:ldap://x/a}")]
    [InlineData("../../etc/passwd", "f=../../etc/passwd")]
    public void A_value_that_erases_text_of_another_field_leaves_a_mark_unless_the_field_is_excepted(string user, string query)
    {
        var line = $"""<14>Nov 14 22:13:20 web-1 nginx: 192.0.2.7 - {user} [14/Nov/2023:22:13:20 +0000] "GET /?{query} HTTP/1.1" 200 5""";
        line += " \"-\" \"curl\"";
        var marked = Step("fields: [user.name], how: drop").Take(line)!.Value;
        Assert.DoesNotContain(user, marked.ToString(), StringComparison.Ordinal);
        Assert.Contains("url.query", Of(marked, Mark).Split(' '));

        var kept = Step("fields: [user.name], how: drop, except: [url.query]").Take(line)!.Value;
        Assert.Equal(("-", query), (Of(kept, "user.name"), Of(kept, "url.query")));
        Assert.DoesNotContain(user, Of(kept, "event.original"), StringComparison.Ordinal);
        Assert.DoesNotContain("url.query", Of(kept, Mark).Split(' '));
    }

    [Fact]
    public void A_long_word_that_begins_like_the_value_does_not_reach_the_limit_of_the_search()
    {
        var (user, agent) = (new string('a', 4_000) + "b", new string('a', 8_000));
        var changed = Step("fields: [user.name], how: drop").Take(AccessLine(user, agent))!.Value;
        Assert.Equal(AccessLine("-", agent), Of(changed, "event.original"));
    }

    [Theory]
    [InlineData("a-", "a-")]
    [InlineData("a-", "%61-")]
    [InlineData("%61-", "%61-")]
    public void A_text_that_is_too_costly_to_search_is_withheld_and_other_fields_stay(string ofUser, string ofAgent)
    {
        var user = string.Concat(Enumerable.Repeat(ofUser, 500)) + "secret";
        var agent = string.Concat(Enumerable.Repeat(ofAgent, 1_500)) + user;
        var changed = Step("fields: [user.name], how: drop").Take(AccessLine(user, agent))!.Value;
        Assert.DoesNotContain("secret", changed.ToString(), StringComparison.Ordinal);
        Assert.Equal(("(withheld)", "(withheld)"), (Of(changed, "event.original"), Of(changed, "user_agent.original")));
        Assert.Equal(("-", "192.0.2.7", "/admin"), (Of(changed, "user.name"), Of(changed, "source.ip"), Of(changed, "url.path")));
        Assert.Equal("event.original user_agent.original", Of(changed, Mark));
    }

    [Fact]
    public void Labels_are_withheld_when_too_many_must_be_compared_with_a_long_value()
    {
        var draft = new EventDraft();
        draft.Reset("line"u8);
        for (var i = 0; i < 100; i++) draft.AddAttribute(Encoding.ASCII.GetBytes($"n{i}"), "a"u8);
        var replacements = new Replacements();
        replacements.Add(Encoding.ASCII.GetBytes(new string('a', 30_000)), "-"u8, isFromLine: true);
        draft.Replace(replacements);
        var changed = new EncodedEvent();
        changed.Set(draft);
        Assert.Equal(("a", "(withheld)"), (Label("n0"u8), Label("n99"u8)));

        string? Label(ReadOnlySpan<byte> name)
        {
            var labels = changed.View.Attributes;
            return labels.Find(name) ? Encoding.UTF8.GetString(labels.Value) : null;
        }
    }

    [Fact]
    public void A_later_step_keeps_the_mark()
    {
        var pipeline = new TestPipeline(
            "pipeline:\n  - anonymise: {fields: [user.name], how: drop}\n  - anonymise: {fields: [source.ip], how: mask}");
        var changed = pipeline.Take(Line.Replace("alice", "sshd", StringComparison.Ordinal))!.Value;
        Assert.Equal("event.original process.name", Of(changed, Mark));
    }

    [Theory]
    [InlineData("EXECVE", "argc=3 a0=\"mysql\" a1=\"-pSecret\" a2=5365637265742032")]
    [InlineData("PROCTITLE", "proctitle=6D7973716C002D70536563726574")]
    public void A_line_is_withheld_if_a_value_was_put_together_from_it(string type, string record)
    {
        var line = $"type={type} msg=audit(1700000000.123:459): {record}";
        var changed = Step("fields: [process.command_line], how: mask").Take(line)!.Value;
        foreach (var secret in new[] { "mysql", "Secret", "536563726574" })
            Assert.DoesNotContain(secret, changed.ToString(), StringComparison.Ordinal);
        Assert.Equal(("(withheld)", "(withheld)"), (Of(changed, "event.original"), Of(changed, "message")));
        Assert.Equal(("***", type), (Of(changed, "process.command_line"), Of(changed, "labels.audit_type")));
        Assert.Contains("event.original", Of(changed, Mark).Split(' '));
        Assert.Contains("anonymised", changed.GetProperty("tags").EnumerateArray().Select(tag => tag.GetString()));
    }

    [Fact]
    public void A_line_stays_if_the_input_has_given_the_value()
    {
        var pipeline = new TestPipeline("pipeline:\n  - anonymise: {fields: [host.name, labels.file], how: mask}")
        {
            Known = new() { Host = "web-1"u8.ToArray(), Labels = [MessageLabel.Of("file", "/home/alice/app.log")] },
        };
        var changed = pipeline.Take("job done")!.Value;
        Assert.Equal(("job done", "***", "***"), (Of(changed, "event.original"), Of(changed, "host.name"), Of(changed, "labels.file")));
    }

    [Fact]
    public void A_pseudonym_is_always_the_same_and_the_key_gives_the_value_back()
    {
        Pseudonyms.CreateKey(KeyFile);
        var yaml = $"pipeline:\n  - anonymise: {{fields: [user.name, source.ip], how: pseudonym, key_file: {KeyFile}}}";
        var first = new TestPipeline(yaml).Take(Line)!.Value;
        var text = first.ToString();
        Assert.DoesNotContain("alice", text, StringComparison.Ordinal);
        Assert.DoesNotContain("192.0.2.77", text, StringComparison.Ordinal);
        Assert.Equal(
            Line.Replace("alice", Of(first, "user.name"), StringComparison.Ordinal)
                .Replace("192.0.2.77", Of(first, "source.ip"), StringComparison.Ordinal),
            Of(first, "event.original"));
        var again = new TestPipeline(yaml).Take(Line.Replace("Failed", "Accepted", StringComparison.Ordinal))!.Value;
        Assert.Equal((Of(first, "user.name"), Of(first, "source.ip")), (Of(again, "user.name"), Of(again, "source.ip")));

        Assert.True(Pseudonyms.TryLoad(KeyFile, out var pseudonyms, out _));
        Assert.Equal("alice", Reveal(pseudonyms, Of(first, "user.name")));
        Assert.Equal("192.0.2.77", Reveal(pseudonyms, Of(first, "source.ip")));
        Assert.Null(Reveal(new(new byte[32]), Of(first, "user.name")));
        Assert.Null(Reveal(pseudonyms, "alice"));
        Assert.Null(Reveal(pseudonyms, ""));
    }

    [Fact]
    public void Every_text_comes_back_from_its_pseudonym_and_no_changed_one_does()
    {
        var (random, pseudonyms) = (new Random(1), new Pseudonyms([.. Enumerable.Range(0, 32).Select(i => (byte)i)]));
        for (var length = 1; length < 200; length++)
        {
            var text = new string([.. Enumerable.Range(0, length).Select(_ => (char)random.Next(' ', 0x400))]);
            var pseudonym = Encoding.ASCII.GetString(pseudonyms.Of(Encoding.UTF8.GetBytes(text)));
            Assert.Equal(text, Reveal(pseudonyms, pseudonym));
            var at = random.Next(pseudonym.Length);
            Assert.Null(Reveal(pseudonyms, $"{pseudonym[..at]}{(pseudonym[at] == '0' ? '1' : '0')}{pseudonym[(at + 1)..]}"));
        }
    }

    /// <summary>The values that the authors of Crypto-PAn publish with their program.</summary>
    [Theory]
    [InlineData("128.11.68.132", "135.242.180.132")]
    [InlineData("129.118.74.4", "134.136.186.123")]
    [InlineData("130.132.252.244", "133.68.164.234")]
    [InlineData("141.223.7.43", "141.167.8.160")]
    [InlineData("152.163.225.39", "151.140.114.167")]
    [InlineData("156.29.3.236", "147.225.12.42")]
    [InlineData("192.0.2.1", null)]
    [InlineData("2001:db8::1", null)]
    public void Addresses_are_encrypted_as_by_the_original_program(string address, string? expected)
    {
        var pan = new CryptoPan(
        [
            21, 34, 23, 141, 51, 164, 207, 128, 19, 10, 91, 22, 73, 144, 125, 16,
            216, 152, 143, 131, 121, 121, 101, 39, 98, 87, 76, 45, 42, 132, 34, 2,
        ]);
        Assert.True(IpAddress.TryParse(address, out var plain));
        var hidden = pan.Encrypt(plain);
        if (expected is not null) Assert.Equal(expected, hidden.ToString());
        Assert.NotEqual(plain, hidden);
        Assert.Equal(plain.IsIPv4, hidden.IsIPv4);
        Assert.Equal(plain, pan.Decrypt(hidden));
    }

    [Fact]
    public void Addresses_of_one_network_stay_in_one_network()
    {
        var (random, pseudonyms) = (new Random(2), new Pseudonyms(new byte[32]));
        for (var round = 0; round < 500; round++)
        {
            var left = round % 2 == 0 ? IpAddress.FromIPv4((uint)random.NextInt64()) : new((UInt128)(ulong)random.NextInt64() << 64);
            var common = random.Next(left.IsIPv4 ? 32 : 128);
            var right = new IpAddress(left.Value ^ (UInt128.One << ((left.IsIPv4 ? 31 : 127) - common)));
            var difference = pseudonyms.Of(left).Value ^ pseudonyms.Of(right).Value;
            Assert.Equal(left.IsIPv4 ? 96 + common : common, (int)UInt128.LeadingZeroCount(difference));
        }
    }

    [Fact]
    public void Errors_with_the_key_are_told_and_never_show_it()
    {
        var (secret, missing) = (new string('7', 63), Path.Combine(_directory, "none.key"));
        File.WriteAllText(KeyFile, secret);
        var errors = new ConfigErrors();
        TestPipeline.Read(
            $$"""
            pipeline:
              - anonymise: {fields: [user.name, message, source.port], how: pseudonym, key_file: {{KeyFile}}}
              - anonymise: {fields: [labels.who], how: pseudonym, key_file: {{missing}}}
              - anonymise: {fields: [labels.who], how: pseudonym}
              - anonymise: {fields: [labels.who], how: mask, key_file: {{KeyFile}}}
              - anonymise: {fields: [], how: hide}
              - anonymise: {fields: [user.name], how: drop, except: [user.name]}
            """,
            errors);
        Assert.Equal(
            [
                "2: pipeline[0].anonymise.fields[1]: is \"message\"",
                "2: pipeline[0].anonymise.fields[2]: is \"source.port\"",
                $"2: pipeline[0].anonymise.key_file: {KeyFile} is not a valid key: expected 64 hexadecimal digits, "
                + "as written by massif edge new-key",
                $"3: pipeline[1].anonymise.key_file: {missing} does not exist; create it with: massif edge new-key {missing}",
                "4: pipeline[2].anonymise.key_file: is missing",
                "5: pipeline[3].anonymise.key_file: requires how: pseudonym",
                "6: pipeline[4].anonymise.fields: has 0 items",
                "6: pipeline[4].anonymise.how: is \"hide\"",
                "7: pipeline[5].anonymise.except: has a field that is also in fields",
            ],
            errors.Items.Select(error => $"{error.Line}: {error.Key}: {error.Message}"));
        Assert.DoesNotContain(errors.Items, error => error.ToString().Contains(secret, StringComparison.Ordinal));
    }

    [Fact]
    public void A_new_key_replaces_none_and_only_its_owner_may_read_it()
    {
        Pseudonyms.CreateKey(KeyFile);
        var key = File.ReadAllText(KeyFile);
        Assert.Throws<IOException>(() => Pseudonyms.CreateKey(KeyFile));
        Assert.Equal(key, File.ReadAllText(KeyFile));
        if (OperatingSystem.IsWindows()) return; // It has no modes.
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(KeyFile));
        File.SetUnixFileMode(KeyFile, UnixFileMode.UserRead | UnixFileMode.GroupRead);
        Assert.False(Pseudonyms.TryLoad(KeyFile, out _, out var error));
        Assert.Equal($"{KeyFile} can be read by other users; run: chmod 600 {KeyFile}", error);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static TestPipeline Step(string settings) => new($"pipeline:\n  - anonymise: {{{settings}}}");

    private static string AccessLine(string user, string agent) =>
        $"<14>Nov 14 22:13:20 web-1 nginx: 192.0.2.7 - {user} [14/Nov/2023:22:13:20 +0000] \"GET /admin HTTP/1.1\" 200 5 \"-\" \"{agent}\"";

    private static string Of(JsonElement one, string name) => one.GetProperty(name).GetString()!;

    private static string? Reveal(Pseudonyms pseudonyms, string text) => pseudonyms.TryReveal(text, out var value) ? value : null;
}
