using System.Text;
using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Marks;
using Massif.Mis.Edge.Tests.Tenants;
using Massif.Reb.Marks;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Tests.Marks;

/// <summary>An edge deposits its source marks with the cores, and takes back those that f + 1 of them report (R20).</summary>
public sealed class CoreMarksTests
{
    private const long Question = 77;
    private const string Unconfirmed = "massif_source_marks_unconfirmed_total";
    private static readonly UInt128 Origin = SourceMark.OriginOf("files", "a.log");

    [Fact]
    public void A_batch_deposits_its_marks_once_it_is_durable()
    {
        using var edge = new SharedEdge { Syncs = false };
        Read(edge, 5);
        edge.Pass(500);
        Assert.Empty(Sent(edge, EnvelopeContent.MarkDeposit));

        edge.Syncs = true;
        edge.Pass(500);

        var deposit = MarkDeposit.Read(Assert.Single(Sent(edge, EnvelopeContent.MarkDeposit)))!;
        Assert.Equal((edge.Host.Source.Incarnation.Number, edge.Host.Source.NextSeq - 1), (deposit.Incarnation, deposit.Seq));
        Assert.Equal([new(Origin, 5)], deposit.Marks);
    }

    [Fact]
    public void A_spool_that_may_be_an_old_copy_deposits_no_marks_of_new_batches()
    {
        using var edge = Restarted();

        Read(edge, 5);
        edge.Pass(6_000);

        Assert.Empty(Sent(edge, EnvelopeContent.MarkDeposit));
    }

    [Fact]
    public void A_lost_deposit_is_repeated()
    {
        using var edge = new SharedEdge();
        Read(edge, 5);
        edge.Pass(500);
        edge.Links.Sent.Clear();

        edge.Pass(6_000);

        var deposits = Sent(edge, EnvelopeContent.MarkDeposit);
        Assert.NotEmpty(deposits);
        Assert.Equal([new(Origin, 5)], MarkDeposit.Read(deposits[0])!.Marks);
    }

    [Fact]
    public void A_new_link_repeats_the_marks_sooner_than_a_change()
    {
        using var edge = new SharedEdge();
        Read(edge, 5);
        edge.Pass(500);
        var start = edge.Now.Now;
        var depositor = new MarkDepositor(edge.Host.Source);
        depositor.EndTurn(start);
        Assert.True(depositor.NextDeadline > start.PlusMilliseconds(4_000));

        depositor.OnNewCore();

        Assert.True(depositor.NextDeadline < start.PlusMilliseconds(1_000));
    }

    [Fact]
    public void An_input_waits_for_three_cores_and_one_liar_hides_no_line()
    {
        using var edge = Restarted();
        var nonce = Ask(edge);

        Respond(edge, "core1", nonce, 1_000, 1_000);
        Respond(edge, "core1", nonce, 2_000);
        Respond(edge, "core2", nonce, 7);
        Assert.Empty(edge.Answers());
        Respond(edge, "core3", nonce, 6);

        Assert.Equal([Question], edge.Answers());
        Assert.Equal(7, edge.Host.StoredNumber(0, Origin));
        Assert.Equal(0, edge.Counters.Of(Unconfirmed).Value);
    }

    [Fact]
    public void Responses_to_another_request_do_not_count()
    {
        using var edge = Restarted();
        var nonce = Ask(edge);

        foreach (var core in new[] { "core1", "core2", "core3" }) Respond(edge, core, nonce + 1, 7);

        Assert.Empty(edge.Answers());
    }

    [Fact]
    public void Without_cores_an_input_starts_after_ten_seconds_and_later_responses_change_nothing()
    {
        using var edge = Restarted();
        var nonce = Ask(edge);
        edge.Pass(9_000);
        Assert.Empty(edge.Answers());

        edge.Pass(2_000);
        foreach (var core in new[] { "core1", "core2", "core3" }) Respond(edge, core, nonce, 7);

        Assert.Equal([Question], edge.Answers());
        Assert.Equal(0, edge.Host.StoredNumber(0, Origin));
        Assert.Equal(1, edge.Counters.Of(Unconfirmed).Value);
    }

    [Fact]
    public void A_new_edge_continues_at_the_marks_of_the_one_that_it_replaces()
    {
        using var edge = new SharedEdge();
        var nonce = Ask(edge);
        Assert.Empty(edge.Answers());

        foreach (var core in new[] { "core1", "core2", "core3" }) Respond(edge, core, nonce, 7);
        edge.Pass(1_000);

        Assert.Equal([Question], edge.Answers());
        Assert.Equal(7, edge.Host.StoredNumber(0, Origin));
        Assert.Single(edge.MessagesOf(0), message => message.Contains("without its data", StringComparison.Ordinal));
    }

    [Fact]
    public void A_new_edge_reports_that_its_marks_came_too_late()
    {
        using var edge = new SharedEdge();
        var nonce = Ask(edge);
        edge.Pass(11_000);
        Assert.Equal([Question], edge.Answers());
        Read(edge, 5);
        edge.Pass(6_000);
        Assert.Empty(Sent(edge, EnvelopeContent.MarkDeposit));

        foreach (var core in new[] { "core1", "core2", "core3" }) Respond(edge, core, nonce, 7);
        edge.Pass(1_000);

        Assert.Equal(5, edge.Host.StoredNumber(0, Origin));
        Assert.Single(edge.MessagesOf(0), message => message.Contains("too late", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, 3, 3, 5)]
    [InlineData(true, 8, 0, 0)] // The domain's backup is the newer one.
    [InlineData(false, 3, 0, 0)]
    public void A_restored_edge_notes_which_of_its_deleted_lines_the_restored_cores_lack(bool hadMarks, long atCores, long from, long to)
    {
        using var edge = new SharedEdge();
        Read(edge, 5);
        edge.Pass(1_000);
        edge.ReleaseAll();
        edge.Pass(200_000);
        edge.WasRestored = true;
        edge.Restart();
        edge.Step(new(EdgeInputKind.Bus, Reb.Kernel.HostInput.OfLinkUp(TestDomain.Index("core1"))));
        var nonce = Ask(edge);
        edge.Pass(130_000);
        Assert.Empty(edge.Answers());

        SourceMark[] marks = [new(Origin, atCores), MarkSnapshot.RestoreMarkOf(epoch: 2, hadMarks)];
        foreach (var core in new[] { "core1", "core2", "core3" }) Respond(edge, core, nonce, marks);

        Assert.Equal(Math.Max(5, atCores), edge.Host.StoredNumber(0, Origin));
        Assert.Equal(from, edge.Host.StoredNumber(0, LostRange.ProgressOf(Origin)));
        Assert.Equal(to, edge.Host.StoredNumber(0, LostRange.EndOf(Origin)));
    }

    [Fact]
    public void An_edge_without_the_feature_asks_nothing()
    {
        using var edge = new SharedEdge(level: FeatureLevels.Level3);
        edge.Restart();

        edge.Step(new(EdgeInputKind.Durable, Count: Question) { IsAboutMarks = true });
        edge.Pass(0);

        Assert.Equal([Question], edge.Answers());
        Assert.Empty(Sent(edge, EnvelopeContent.MarkRequest));
    }

    private static SharedEdge Restarted()
    {
        var edge = new SharedEdge();
        edge.Restart();
        edge.Step(new(EdgeInputKind.Bus, Reb.Kernel.HostInput.OfLinkUp(TestDomain.Index("core1"))));
        return edge;
    }

    private static ulong Ask(SharedEdge edge)
    {
        edge.Step(new(EdgeInputKind.Durable, Count: Question) { IsAboutMarks = true });
        edge.Pass(0);
        return MarkRequest.Read(Sent(edge, EnvelopeContent.MarkRequest)[0])!.Value.Nonce;
    }

    private static void Respond(SharedEdge edge, string core, ulong nonce, params long[] numbers) =>
        Respond(edge, core, nonce, Array.ConvertAll(numbers, number => new SourceMark(Origin, number)));

    private static void Respond(SharedEdge edge, string core, ulong nonce, SourceMark[] marks)
    {
        var bulk = new MarkResponse(nonce, StreamClass.Bulk, marks);
        edge.Receive(core, EnvelopeContent.MarkResponse, bulk.ToBytes());
        edge.Receive(core, EnvelopeContent.MarkResponse, new MarkResponse(nonce, StreamClass.Urgent, []).ToBytes());
    }

    private static void Read(SharedEdge edge, long number) =>
        edge.Step(new(EdgeInputKind.Message, Bytes: Encoding.UTF8.GetBytes("<13>1 - web-1 app 12 - - a")) { Mark = new(Origin, number) });

    private static List<byte[]> Sent(SharedEdge edge, EnvelopeContent content)
    {
        var bodies = new List<byte[]>();
        foreach (var (_, frame) in edge.Links.Sent)
            if (Envelope.TryOpen(frame.Span, out var envelope) && envelope.Content == content) bodies.Add(envelope.Body.ToArray());
        return bodies;
    }
}
