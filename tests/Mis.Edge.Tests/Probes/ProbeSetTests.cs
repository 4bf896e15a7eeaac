using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Probes;

namespace Massif.Mis.Edge.Tests.Probes;

/// <summary>The list <c>probes</c> in the settings of an edge.</summary>
public sealed class ProbeSetTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-probes-").FullName;

    [Fact]
    public void Names_and_directories_can_be_mixed()
    {
        Write("door.yaml", "probe: door");
        var (names, errors) = Read("[ssh-session, ./own]");
        Assert.Equal(["ssh-session", "door"], names);
        Assert.Empty(errors);
        Assert.Equal(ProbeSet.Standard.Count, Read("[all]").Names.Count);
        Assert.Empty(Read("[]").Names);
    }

    [Fact]
    public void A_probe_that_needs_a_withdrawn_parser_is_a_warning_and_no_error()
    {
        File.WriteAllText(Path.Combine(_directory, "pam.yaml"), "parser: pam\nwithdrawn: true\n");
        var parsers = ParserSet.LoadRight(_directory, new())!;
        Assert.Empty(Read("[all]", parsers).Errors);
        Assert.EndsWith(": ssh-session", ProbeSet.WarningOf(ProbeSet.Standard, parsers), StringComparison.Ordinal);
        Assert.Null(ProbeSet.WarningOf(ProbeSet.Standard, ParserSet.Standard));
    }

    [Fact]
    public void An_error_in_a_file_has_the_line_of_the_file()
    {
        Write("door.yaml", "probe: Door");
        var error = Assert.Single(Read("[own/]").Errors);
        Assert.Contains("node.yaml:1: probes: ", error, StringComparison.Ordinal);
        Assert.Contains("door.yaml:1: probe: is \"Door\" (allowed: 1 to 32 characters", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[ssh-sesion]", "unknown probe \"ssh-sesion\" (allowed: all, ")]
    [InlineData("[all, ssh-session]", "\"ssh-session\" is defined more than once")]
    [InlineData("[./nowhere]", "cannot be read")]
    [InlineData("[./empty]", "contains no *.yaml files")]
    [InlineData("[[a]]", "is a list")]
    public void A_probe_that_is_not_there_is_an_error(string list, string error)
    {
        Directory.CreateDirectory(Path.Combine(_directory, "empty"));
        Assert.Contains(error, Assert.Single(Read(list).Errors), StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private void Write(string name, string first)
    {
        var own = Directory.CreateDirectory(Path.Combine(_directory, "own")).FullName;
        File.WriteAllText(Path.Combine(own, name), first + """

            title: A door
            alert: door_forced
            key: [host.name]
            events: {opened: message == opened}
            states: {shut: {allow: {}}}
            examples: [{lines: ['<13>Dec  1 10:00:00 gate doord: opened'], alerts: [{event.action: door_forced}]}]
            """);
    }

    private (List<string> Names, List<string> Errors) Read(string list, ParserSet? parsers = null)
    {
        var errors = new ConfigErrors();
        var section = YamlDocument.Parse(Path.Combine(_directory, "node.yaml"), $"probes: {list}", errors)!;
        var probes = ProbeSet.Read(section, parsers);
        return ([.. probes.Select(one => one.Probe.Name.Text)], [.. errors.Items.Select(error => error.ToString())]);
    }
}
