namespace Massif.Cli.Tests;

public sealed class EvtxBacktestTests
{
    [Fact]
    public async Task A_backtest_reports_the_alarms_and_the_damage_of_a_wrapped_and_truncated_log()
    {
        using var directory = new TemporaryDirectory();
        var file = EvtxWriter.FileOf([EvtxWriter.Logons(90_000, 1), EvtxWriter.Logons(1, 30), new byte[9]], oldest: 1);
        await File.WriteAllBytesAsync(directory["log"], file);
        var (code, output, error) = await InProcess.RunAsync("rules", "backtest", "--input", directory["log"]);
        Assert.Equal(1, code);
        Assert.Matches("(?s)31 events.*203.0.113.7", output);
        Assert.Contains("Records read: 31; bytes skipped because the file is truncated: 9", error, StringComparison.Ordinal);
    }
}
