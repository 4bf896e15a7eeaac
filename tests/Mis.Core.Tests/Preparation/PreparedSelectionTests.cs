using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Feeds;
using Massif.Mis.Core.Preparation;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Replicated.Preparation;

namespace Massif.Mis.Core.Tests.Preparation;

/// <summary>The events of an output are selected while their batch is unpacked for the ledger and the rules.</summary>
public sealed class PreparedSelectionTests
{
    private const string Some = "event.original contains 7";

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(0, true)]
    public void An_output_gets_the_same_items_without_unpacking_again(int workers, bool hasMember)
    {
        var rig = new PreparationRig(workers, hasMember);
        var batch = rig.Next();
        var payload = batch.Payload;
        string[] conditions = [Some, "exists source.ip", "exists user.name"];
        var makers = conditions.Select(where => Maker(where, () => payload, rig.Helped.Feed.Selections)).ToList();
        rig.Prepared.Outputs = [.. makers.Select(maker => maker.Filter!)];
        rig.Deliver(batch);
        rig.RunActors();
        rig.Cut([batch]);

        var expected = conditions.Select(where => Make(Maker(where, () => batch.Payload), batch, needsPayload: true)).ToList();
        Assert.Equal([OutputItemKind.Selection, OutputItemKind.Batch, null], expected.Select(item => item?.Head.Kind));
        Assert.Equal(expected[0]!.Value.Payload.ToArray(), Make(makers[0], batch, needsPayload: true)!.Value.Payload.ToArray());
        payload = []; // Nothing can be unpacked from this.
        Assert.Equal(expected.Select(item => item?.Head), makers.Select(maker => Make(maker, batch, needsPayload: false)?.Head));
    }

    [Fact]
    public void A_changed_output_does_not_get_the_selection_of_its_earlier_condition()
    {
        var rig = new PreparationRig(workers: 0);
        var batch = rig.Next();
        rig.Prepared.Outputs = [Maker(Some, () => batch.Payload).Filter!];
        rig.Cut([batch]);
        Assert.Null(Make(Maker("exists user.name", () => batch.Payload, rig.Helped.Feed.Selections), batch, needsPayload: false));
    }

    [Fact]
    public void Selections_are_dropped_when_a_member_is_found_wrong()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        var selections = rig.Helped.Feed.Selections;
        rig.Prepared.Outputs = [Maker(Some, () => []).Filter!];
        Send();
        Assert.NotEqual(0, selections.Bytes);
        rig.Members.Transmit = reply => Task.FromResult(reply with { Body = reply.Body[..^1] });
        Send();
        Assert.Equal(0, selections.Bytes);
        Send();
        Assert.NotEqual(0, selections.Bytes);

        void Send()
        {
            var batch = rig.Deliver();
            rig.RunActors();
            rig.Cut([batch]);
            rig.Workers.DropWrongSelections(selections);
        }
    }

    [Fact]
    public void Selections_stay_within_their_limit_and_are_freed_by_position()
    {
        var (cache, filter) = (new SelectionCache(), Maker(Some, () => []).Filter!);
        var large = new EventSelection(SelectedEvents.Some, 100_000, default, new byte[100_000]);
        for (var position = 1; position <= 50_000; position++) cache.Add((ulong)position, Head(position), filter, large);
        Assert.InRange(cache.Bytes, 1, SelectionCache.MaxBytes);
        bool?[] lackPayloads = [false, true, null];
        Assert.Equal(lackPayloads, new[] { 1, 1_000, 50_000 }.Select(position => cache.Find(Head(position), filter)?.LacksPayload));
        cache.RemoveThrough(999);
        Assert.Equal((false, true), (cache.Find(Head(999), filter).HasValue, cache.Find(Head(1_000), filter).HasValue));
        cache.RemoveThrough(ulong.MaxValue);
        Assert.Equal(0, cache.Bytes);

        static OutputItemHead Head(int number) => new(OutputItemKind.Batch, 0, default, 0, 1, Digest.Of(BitConverter.GetBytes(number)));
    }

    [Fact]
    public void A_long_condition_is_not_sent_to_members()
    {
        var brief = Maker(Some, () => []).Filter!;
        Assert.Equal([brief], MemberRequest.Limit([new(OutputContent.Events, new string(' ', 70_000), brief.Events), brief]).ToList());
    }

    private static ItemMaker Maker(string where, Func<byte[]> payload, SelectionCache? prepared = null)
    {
        var text = $"outputs: [{{name: out, gateway: gateway1, to: {{kind: file}}, where: '{where}'}}]\n";
        var output = OutputList.Parse("outputs", text, new())!.Outputs[0].In(DomainTenant.Default);
        return new(output, (_, _) => payload(), FeatureLevels.Newest) { Prepared = prepared };
    }

    private static OutputItem? Make(ItemMaker maker, TestBatch batch, bool needsPayload)
    {
        var (header, id) = (batch.Header, batch.Header.Instance);
        var head = new OutputItemHead(OutputItemKind.Batch, 0, id.Incarnation, id.Seq, header.UnpackedLength, header.PayloadHash);
        Assert.True(maker.TryMake(new FeedEntry(head, batch.Packed.Count, default), needsPayload, out var item));
        return item;
    }
}
