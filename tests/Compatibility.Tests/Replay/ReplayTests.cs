namespace Massif.Compatibility.Tests.Replay;

/// <summary>A core of this version and a core of a release must reach the same state from the same input.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class ReplayTests
{
    public static TheoryData<string> Logs => [.. Corpus.Files("replay", "*.jsonl.gz")];

    [Theory]
    [MemberData(nameof(Logs))]
    public void Every_cut_ends_in_the_recorded_state(string log)
    {
        using var core = new ReplayCore();
        var (line, compared, note) = (0, 0, "");
        foreach (var step in ReplayStep.ReadAll(Corpus.PathOf(log)))
        {
            (line, note) = (line + 1, step.Note ?? note);
            var (expected, actual) = (step.Expected ?? [], core.Execute(step) ?? []);
            if (expected.Length > 0) compared++;
            if (expected.SequenceEqual(actual)) continue;
            Assert.Fail(string.Join(
                Environment.NewLine,
                [
                    $"{log}, line {line}, \"{step.Op}\" after: {note}",
                    .. expected.Except(actual).Select(text => $"release: {text}"),
                    .. actual.Except(expected).Select(text => $"current: {text}"),
                ]));
        }

        Assert.True(compared > 1, $"{log} has no recorded states.");
    }
}
