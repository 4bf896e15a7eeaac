using System.Text;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>The parsers whose files name code can be changed like all others.</summary>
public sealed class BuiltinParserTests : IDisposable
{
    private const string Header = "<38>Dec  1 10:00:00 web-1 sshd[7]: ";
    private const string Login = Header + "Failed password for root from 192.0.2.7 port 5000 ssh2";
    private const string Listening = Header + "Server listening on 0.0.0.0 port 22.";
    private const string Session = Header + "pam_unix(sshd:session): session closed for user root";

    private const string Own = $$"""
        parser: sshd
        version: 9
        dataset: sshd
        messages:
          - text: 'Server listening on <_ word> port <destination.port>.'
        examples:
          - {line: '{{Listening}}', fields: {destination.port: 22} }

        """;

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-test-").FullName;

    [Fact]
    public void The_files_of_the_program_give_the_same_code_with_the_same_versions_in_the_same_order() => Assert.Equal(
        ParserList.Standard.Messages.Take(2).Select(one => (one.Parser, one.Name!.Text, one.Version, one.IsFromFile)),
        ParserSet.Standard.Files.Take(2).Select(file => file.Parser)
            .Select(one => (Assert.IsType<ExtendedParser>(one.Parser).Code,
                one.Name!.Text, one.Version, one.IsFromFile)));

    [Fact]
    public void A_file_without_builtin_replaces_the_code()
    {
        var set = Load(Own);
        Assert.Equal([null, "sshd 9", "pam 4"], Readers(set));
        Assert.Equal("parsers changed: replaced sshd 5 with 9", ParserChange.Of(ParserSet.Standard, set).Text);
    }

    [Fact]
    public void A_file_with_builtin_and_messages_extends_the_code()
    {
        var set = Load(Own + "builtin: sshd");
        Assert.Equal(["sshd 9", "sshd 9", "pam 4"], Readers(set));
        Assert.Empty(UnreachedMessages.Of(set.Files[0]));
        Assert.Contains("destination.port", set.Files[0].Fields);
        var hidden = Own.Replace("examples:", "  - text: 'Failed <_>'\nexamples:", StringComparison.Ordinal);
        set = Load(hidden + $"  - {{line: '{Login}', fields: {{user.name: root}} }}\nbuiltin: sshd");
        Assert.Equal(6, Assert.Single(UnreachedMessages.Of(set.Files[0])).Line);
    }

    [Theory]
    [InlineData("sshd", null, "pam 4")]
    [InlineData("pam", "sshd 5", null)]
    [InlineData("sudo", "sshd 5", "pam 4")]
    public void A_file_withdraws_a_parser_of_the_program(string name, string? login, string? session)
    {
        var set = Load($"parser: {name}\nwithdrawn: true");
        Assert.Equal([login, null, session], Readers(set));
        Assert.Equal(ParserSet.Standard.Names.Except([name]), set.Names);
        Assert.StartsWith($"parsers changed: withdrawn {name} ", ParserChange.Of(ParserSet.Standard, set).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Own + "builtin: ftpd", "8: builtin: is \"ftpd\" (allowed: sshd, pam, auditd")]
    [InlineData(Own + "builtin: pam", "3: dataset: does not match the built-in parser")]
    [InlineData(Own + "builtin: sshd\napplications: [x]", "9: applications: cannot be used with builtin")]
    [InlineData(Own + "  - {line: '" + Login + "', fields: {tags: same_attempt} }\nbuiltin: sshd", "8: examples: tags is missing")]
    [InlineData("parser: ssh\nwithdrawn: true", "there is no built-in parser file 'ssh' to withdraw")]
    [InlineData("parser: sshd\nwithdrawn: true\nversion: 1", "3: version: has no effect with withdrawn")]
    public void An_error_refuses_the_file(string text, string error)
    {
        var errors = new ConfigErrors();
        Assert.Null(Load(text, errors));
        Assert.Contains(error, Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static IEnumerable<string?> Readers(ParserSet set) => new[] { Login, Listening, Session }.Select(line =>
    {
        var draft = new EventDraft();
        set.Translator.Translate(Encoding.UTF8.GetBytes(line), new ReceiveContext(), draft);
        return draft.ParserName is { } name ? $"{name} {draft.ParserVersion}" : null;
    });

    private ParserSet Load(string text)
    {
        var errors = new ConfigErrors();
        var set = Load(text, errors);
        Assert.Empty(errors.Items);
        return set!;
    }

    private ParserSet? Load(string text, ConfigErrors errors)
    {
        File.WriteAllText(Path.Combine(_directory, "own.yaml"), text);
        return ParserSet.Load(_directory, errors);
    }
}
