namespace Massif.Cli.Tests;

/// <summary>The demonstration notices whatever is wrong in the files of the gateway.</summary>
public sealed class OutputAuditTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly SeenEvents _delivered = new();

    public OutputAuditTests()
    {
        foreach (var (seq, index) in new[] { (1UL, 0), (1UL, 1), (2UL, 0) }) _delivered.Add(new("edge1", 7, seq, index));
    }

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData("1/0 1/1 2/0", 3, 0, 0, 0)]
    [InlineData("1/0 2/0", 2, 0, 1, 0)]
    [InlineData("1/0 1/1", 2, 0, 1, 0)]
    [InlineData("1/0 1/1 1/1 2/0", 4, 1, 0, 0)]
    [InlineData("1/1 1/0 2/0", 3, 1, 1, 0)] // Another order.
    [InlineData("1/0 1/1 2/0 2/1", 4, 0, 0, 1)]
    [InlineData("1/0 1/1 2/0 3/0", 4, 0, 0, 0)] // An event that came after the cores were asked.
    [InlineData("", 0, 0, 3, 0)]
    public void Events_that_lack_come_twice_or_are_invented_are_counted(string ids, int written, int duplicates, int missing, int invented)
    {
        var lines = ids.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(id => $$"""{"event.id":"edge1/7/{{id}}","message":"x"}""");
        var events = Compare(string.Concat(lines.Select(line => line + "\n")), "")[0];
        Assert.Equal((written, duplicates, missing, invented), (events.Written, events.Duplicates, events.Missing, events.Invented));
        Assert.Equal(duplicates + missing + invented > 0, events.Broken.Any());
    }

    [Theory]
    [InlineData("a b", 0, 0, 0)]
    [InlineData("a", 0, 1, 0)]
    [InlineData("a b b", 1, 0, 0)]
    [InlineData("a b c", 0, 0, 1)]
    public void So_are_alarms(string ids, int duplicates, int missing, int invented)
    {
        var lines = ids.Split(' ').Select(id => $$$"""{"event.id":"alarm/{{{id}}}","a":{"b":[1]}}{{{"\n"}}}""");
        var alarms = Compare("", string.Concat(lines))[1];
        Assert.Equal((duplicates, missing, invented), (alarms.Duplicates, alarms.Missing, alarms.Invented));
    }

    [Fact]
    public void A_file_is_read_on_from_its_last_complete_line()
    {
        var audit = new OutputAudit(_directory["events.jsonl"], _directory["alarms.jsonl"]);
        audit.ReadOn(); // There is no file yet.
        _directory.Write("events.jsonl", """{"event.id":"edge1/7/1/0"}""" + "\n" + """{"event.id":"edge1/7""");
        audit.ReadOn();
        Assert.Equal(1, audit.Compare(_delivered, [])[0].Written);
        File.AppendAllText(_directory["events.jsonl"], "/1/1\"}\n");
        audit.ReadOn();
        Assert.Equal((2L, 1L), (audit.Compare(_delivered, [])[0].Written, audit.Compare(_delivered, [])[0].Missing));
    }

    [Theory]
    [InlineData("nonsense\n")]
    [InlineData("{\"message\":\"x\"}\n")]
    public void A_line_that_is_no_record_ends_the_demonstration(string text) =>
        Assert.Throws<DemoFailedException>(() => Compare(text, ""));

    [Fact]
    public void Files_of_an_earlier_demonstration_are_kept_under_another_name()
    {
        _directory.Write("events.jsonl", "old");
        var outputs = new DemoOutputs(_directory.Path);
        Assert.Null(outputs.PutAside());
        Assert.False(File.Exists(outputs.Events));
        Assert.Equal("old", File.ReadAllText(Assert.Single(Directory.GetFiles(_directory.Path))));
        Assert.StartsWith("--out: ", new DemoOutputs(_directory.Write("file", "") + "/below").PutAside(), StringComparison.Ordinal);
    }

    private IReadOnlyList<OutputResult> Compare(string events, string alarms)
    {
        var audit = new OutputAudit(_directory.Write("events.jsonl", events), _directory.Write("alarms.jsonl", alarms));
        audit.ReadOn();
        return audit.Compare(_delivered, ["a", "b"]);
    }
}
