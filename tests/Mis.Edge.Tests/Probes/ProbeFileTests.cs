using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Probes;

namespace Massif.Mis.Edge.Tests.Probes;

/// <summary>Probe files: those of the program, and mistakes in others.</summary>
public sealed class ProbeFileTests
{
    private const string Good = """
        probe: door
        title: A door was opened without a badge
        alert: door_forced
        key: [host.name]
        events:
          badge: message starts_with badge
          opened: message starts_with opened
        states:
          shut:
            allow: {badge: unlocked}
          unlocked:
            allow: {badge: unlocked, opened: shut}
        examples:
          - lines: ['<13>Dec  1 10:00:00 gate doord: badge 7', '<13>Dec  1 10:00:01 gate doord: opened']
            alerts: []
          - lines: ['<13>Dec  1 10:00:01 gate doord: opened']
            alerts:
              - {event.action: door_forced, host.name: gate}
        """;

    public static TheoryData<string> Files { get; } = [.. ProbeSet.Standard.Select(probe => probe.File)];

    [Theory]
    [MemberData(nameof(Files))]
    public void The_examples_of_each_probe_of_the_program_are_right(string file)
    {
        var errors = new ConfigErrors();
        ProbeSet.Check(ProbeSet.Standard.Single(probe => probe.File == file), ParserSet.Standard.Translator, errors);
        Assert.Empty(errors.Items);
    }

    [Fact]
    public void A_file_describes_a_probe() => Assert.Empty(ErrorsIn(Good));

    [Theory]
    [InlineData("name: gate}", "name: yard}", "door.yaml:16: examples: alert 1: host.name is \"gate\", expected \"yard\"")]
    [InlineData("alerts: []", "alerts: [{log.level: warning}]", "door.yaml:14: examples: expected 1 alerts, got 0")]
    public void An_example_that_fails_is_reported_with_its_line_and_the_difference(string right, string wrong, string error) =>
        Assert.Equal([error], ErrorsIn(Good.Replace(right, wrong, StringComparison.Ordinal)));

    [Fact]
    public void All_errors_of_a_file_are_reported_together()
    {
        const string Bad = """
            probe: Door
            title: A door
            alert: door_forced
            level: loud
            key: [tags]
            colour: green
            events:
              badge: massage == x
              opened: message == x
            states:
              shut:
                allow: {badge: unlocked, closed: shut}
              unlocked:
                allow:
                  badge: {next: shut, times: 1, different: labels}
                after: {seconds: 0, next: nowhere}
              broken:
                allow: {}
            examples:
              - lines: [x]
            """;
        var errors = new ConfigErrors();
        Assert.Null(ProbeFile.Parse("door.yaml", Bad, errors));
        Assert.Equal([1, 4, 5, 6, 8, 12, 15, 15, 16, 16, 17, 20], errors.Items.Select(error => error.Line));
    }

    private static IEnumerable<string> ErrorsIn(string text)
    {
        var errors = new ConfigErrors();
        if (ProbeFile.Parse("door.yaml", text, errors) is { } probe) ProbeSet.Check(probe, ParserSet.Standard.Translator, errors);
        return errors.Items.Select(error => error.ToString());
    }
}
