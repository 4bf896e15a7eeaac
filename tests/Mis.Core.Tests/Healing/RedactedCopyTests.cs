using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Ledger;

namespace Massif.Mis.Core.Tests.Healing;

/// <summary>Back-fill and verification after an erasure in a large batch, in a mixed one, and of a whole one.</summary>
public sealed class RedactedCopyTests : IDisposable
{
    private readonly TestHistory _history = new();

    public RedactedCopyTests()
    {
        _history.Redact(11, "events", 0, 297);
        _history.Redact(11, "events", 3);
        _history.Redact(21, "events", 150);
        _history.Redact(23, "payments", 1, 4);
        _history.Redact(13, "events", 0, 1, 2, 3, 4, 5);
    }

    public void Dispose() => _history.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_new_core_stores_only_the_remaining_events_whether_or_not_its_source_has_erased(bool hasErased)
    {
        var (source, erased) = (_history.Core(), Erased());
        var core = _history.Core(_ => true, options => options with { Channels = [new("payments", 30, null)] });
        core.Heal((hasErased ? erased : source).Source);

        Assert.Empty(_history.Rejected);
        Assert.Equal(source.Archive.Range.Events - _history.Erased.Count, core.Archive.Range.Events);
        Assert.Equal(erased.Search(), core.Search());
        Assert.Empty(core.Scrub().Concat(source.Scrub()).Concat(erased.Scrub()));
    }

    [Theory]
    [InlineData(21, 151)]
    [InlineData(23, 0)]
    [InlineData(25, 0)]
    public void A_copy_that_lacks_another_event_is_rejected(ulong position, int index)
    {
        var core = _history.Core(_ => true);
        core.Heal(Erased().Lying(copy => copy with { Batches = ErasedSet.Of([(position, index)]).RemoveFrom(copy.Batches) }));
        Assert.Contains("liar", _history.Rejected);
        Assert.True(core.Archive.Range.First > position);
    }

    [Fact]
    public void A_forged_event_in_the_place_of_an_erased_one_is_not_stored()
    {
        var forged = TestHistory.Place(13, TestHistory.BatchOf(13, "forged"));
        var core = _history.Core(_ => true);
        core.Heal(_history.Core(alter: batch => batch.Position == 13 ? forged : batch).Source);
        Assert.Equal(Erased().Search(), core.Search());
    }

    [Fact]
    public void Without_its_redaction_a_rewritten_block_fails_verification()
    {
        var core = Erased();
        _history.Redactions = Redactions.Empty;
        Assert.NotEmpty(core.Scrub());
    }

    [Fact]
    public void No_seal_confirms_a_batch_that_was_redacted_without_a_digest()
    {
        _history.Redactions = _history.Redactions.With([new(31, "events", [0]) { Leaf = 99 }]);
        var span = new ArchiveSpan(ChannelSelection.All, 25, 36);
        Assert.Equal(32UL, _history.Seals().Verify(span, Erased().Archive.View.Copy(span)!, allowsOthers: false, default));
    }

    private TestCore Erased()
    {
        var core = _history.Core();
        core.Archive.Erasures.Set(_history.Erased);
        for (var steps = 0; core.Archive.Erasures.Step(default); steps++) Assert.True(steps < 100);
        return core;
    }
}
