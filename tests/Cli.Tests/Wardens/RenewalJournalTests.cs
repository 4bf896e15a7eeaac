using Massif.Warden;

namespace Massif.Cli.Tests;

/// <summary>A warden that restarts continues its renewal.</summary>
public sealed class RenewalJournalTests : IDisposable
{
    private static readonly Instance First = new(1, null), Second = new(5, "musl");

    private readonly TemporaryDirectory _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public void Each_saved_step_survives_a_restart()
    {
        Assert.Equal(new(RenewalStep.Idle, First), Restart().Progress);
        RenewalProgress[] steps = [new(RenewalStep.Switching, First, Second, KeepOld: true), new(RenewalStep.Idle, Second)];
        foreach (var step in steps)
        {
            Restart().Save(step);
            Assert.Equal(step, Restart().Progress);
        }
    }

    [Fact]
    public void A_damaged_journal_is_reported_instead_of_forgetting_the_renewal()
    {
        Restart().Save(new(RenewalStep.Switching, First, Second));
        var file = Assert.Single(Directory.GetFiles(_data.Path));
        File.WriteAllText(file, File.ReadAllText(file)[..20]);
        Assert.StartsWith($"{file} is damaged", Assert.Throws<IOException>(Restart).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_keys_survive_a_restart_and_the_next_renewal_gets_others()
    {
        await Restart().CreateKeysAsync(encrypt: false);
        using var created = await Restart().ReadKeysAsync();
        using var again = await Restart().ReadKeysAsync();
        Assert.Equal(created.Public, again.Public);

        await Restart().CreateKeysAsync(encrypt: false);
        using var next = await Restart().ReadKeysAsync();
        Assert.NotEqual(created.Public, next.Public);
    }

    [Fact]
    public async Task Damaged_keys_are_reported()
    {
        await File.WriteAllTextAsync(Restart().KeysFile, "-----BEGIN PRIVATE");
        var failure = await Assert.ThrowsAsync<IOException>(Restart().ReadKeysAsync);
        Assert.Equal($"{Restart().KeysFile} is damaged", failure.Message);
    }

    private RenewalJournal Restart() => new(_data.Path, First);
}
