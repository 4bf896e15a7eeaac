using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Cli.Tests;

/// <summary>A restore finds the epochs after its backup, although a core may hide or forge descriptions (G11).</summary>
public sealed class ChainSearchTests : ScriptedCores
{
    private static readonly ChainResponse Nothing = new([]);

    [Fact]
    public async Task A_core_cannot_hide_an_epoch_that_one_other_shows()
    {
        var recovery = new ChainResponse([Sign(Recovered())]);
        Serve(ColdAdoptionApi.Descriptions.Path, core => core switch { 1 => Nothing, 2 => recovery, _ => null });
        Assert.Equal(Domain.Epoch + 1, (await SearchAsync()).Newest?.Epoch);
    }

    [Fact]
    public async Task The_word_of_one_core_does_not_end_the_search()
    {
        Serve(ColdAdoptionApi.Descriptions.Path, core => core == 1 ? Nothing : null);
        var failure = await Assert.ThrowsAsync<IOException>(SearchAsync);
        Assert.Matches("^core2: .+; core3: .+; core4: .+$", failure.Message);
    }

    [Fact]
    public async Task Garbage_forgeries_and_changes_that_were_never_ordered_are_ignored()
    {
        using var stranger = NodeKeys.Create();
        var lies = new ChainResponse(["garbage", Sign(Recovered(), stranger.Signature), Sign(DomainEdit.Next(Domain, Domain.Nodes))]);
        Serve(ColdAdoptionApi.Descriptions.Path, core => core == 1 ? lies : Nothing);
        Assert.Null((await SearchAsync()).Newest);
    }

    [Fact]
    public async Task A_core_that_has_failed_is_not_asked_for_later_epochs()
    {
        var recovery = new ChainResponse([Sign(Recovered())]);
        Serve(ColdAdoptionApi.Descriptions.Path, core => core == 4 ? null : recovery);
        await SearchAsync();
        Assert.Equal(4 + 3, Requests.Count);
    }

    private DomainDescription Recovered() => DomainEdit.Restart(Domain, Domain.Nodes, Digest.Of("state"u8), "operator");

    private string Sign(DomainDescription next, Key? forger = null)
    {
        var (id, key) = Open().ReadKey();
        return SignedText.Sign(Domain, DecisionKind.Domain, id, forger ?? key, DateTimeOffset.UtcNow, DomainText.Of(next)).ToString();
    }

    private Task<LaterEpochs> SearchAsync() => new ChainSearch(Open(), new("backup", null, false), []).RunAsync([Domain], default);
}
