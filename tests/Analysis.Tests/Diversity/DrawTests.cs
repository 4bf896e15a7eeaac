using System.Security.Cryptography;
using Massif.Analysis.Diversity;
using Massif.Contracts;

namespace Massif.Analysis.Tests.Diversity;

public sealed class DrawTests
{
    private const long Minute = 60_000_000_000;

    private static readonly string[] Names = [.. Enumerable.Range(0, 12).Select(i => $"os{i}")];

    // Three families, and os11, which shares flaws with all of them.
    private static readonly ImagePool Pool = new(Names, Names, [Family(0, 1, 2, 3, 11), Family(4, 5, 6, 7, 11), Family(8, 9, 11)]);
    private static readonly CoreImage[] Running = [new("core0", "os0"), new("core1", "os1"), new("core2", "os4"), new("core3", "os5")];

    private readonly List<string> _tossed = [];
    private readonly DrawBook _book;
    private CoreRenewal _core = new("core0", 1);
    private byte[]? _coin;

    public DrawTests()
    {
        _book = new(() => [_core], _tossed.Add, label => _tossed.Contains(label) ? _coin : null);
        _book.Replace(1, Pool, Running);
    }

    private CoreImage? Result => _book.Current.DrawOf("core0")?.Result;

    [Fact]
    public void V1_only_a_grant_requests_the_coin()
    {
        _book.EndCut();
        Assert.Empty(_tossed);
        Assert.Null(_book.Deadline);
        Grant(7);
        Assert.Equal("diversity/core0/7", Assert.Single(_tossed));
        Assert.Null(Result);
    }

    [Fact]
    public void V2_ten_thousand_draws_are_fair_and_better_than_blind_choice()
    {
        var (state, drawn, score, blind) = (_book.Current, new List<string>(), 0.0, 0.0);
        var scores = Names.SelectMany(_ => Names, ValueTuple.Create)
            .ToDictionary(pair => pair, pair => Pool.ScoreOf(pair.Item1, pair.Item2));
        for (var i = 0; i < 10_000; i++)
        {
            var core = $"core{i % 4}";
            var image = ImageDraw.Pick(ImageDraw.OddsOf(state, core), Coin(i));
            var free = Names.Except(state.Running.Select(one => one.Image))
                .ToDictionary(name => name, name => state.Running.Where(one => one.Core != core).Sum(one => scores[(name, one.Image)]));
            (score, blind) = (score + Assert.Contains(image, free), blind + free.Values.Average());
            drawn.Add(image);
            state = ImageDraw.After(state, new(core, image));
        }

        Assert.All(Names, name => Assert.InRange(drawn.Count(image => image == name), 100, 5_000));
        Assert.InRange(score / blind, 0, 0.7);
    }

    [Fact]
    public void V3_a_flawless_candidate_gets_less_than_half()
    {
        var odds = ImageDraw.OddsOf(_book.Current with { Pool = Pool with { Candidates = ["os1", "os10", "os11"] } }, "core0");
        var counts = Enumerable.Range(0, 10_000).CountBy(i => ImageDraw.Pick(odds, Coin(i))).ToDictionary();
        Assert.Equal(3, counts.Count);
        Assert.InRange(counts["os10"], counts.Values.Max(), 4_999);
    }

    [Fact]
    public void V4_abandoning_a_grant_gives_no_second_draw()
    {
        var first = Draw();
        _coin = Coin(2);
        Grant(2);
        Assert.Equal((first, 2L), (Result, _book.Current.LastGrant));
        Assert.Single(_tossed);
    }

    [Fact]
    public void V5_a_missing_coin_times_out_and_a_late_one_is_ignored()
    {
        Grant(1);
        Assert.Equal(Minute, _book.Deadline);
        _book.BeginCut(Minute - 1);
        Assert.Null(Result);
        _book.BeginCut(Minute);
        _coin = Coin(1);
        _book.EndCut();
        Assert.Equal(new("core0", "os8", Drawn: true, WithoutCoin: true), Result);
        Assert.Null(_book.Deadline);
    }

    [Fact]
    public void V6_the_image_runs_once_the_renewal_has_finished()
    {
        var drawn = Draw();
        _book.EndCut();
        Assert.Equal("os0", _book.Current.ImageOf("core0"));
        _core = _core with { Last = _core.Grant };
        Grant(2);
        Assert.Equal((drawn.Image, 2), (_book.Current.ImageOf("core0"), _tossed.Count));
    }

    [Fact]
    public void V7_a_new_pool_cancels_only_the_draw_of_a_removed_image()
    {
        var drawn = Draw();
        _book.Replace(2, Pool with { Groups = [] }, Running);
        Assert.Equal(drawn, Result);
        _book.Replace(3, Pool with { Candidates = [.. Names.Except([drawn.Image])] }, Running);
        _book.EndCut();
        Assert.Empty(_book.Current.Draws);
    }

    private static FlawGroup Family(params int[] images) => new(images, 10, 800, 0, 0, ["CVE-2030-0001"]);

    private static byte[] Coin(int seed) => SHA256.HashData(BitConverter.GetBytes(seed));

    private void Grant(long number)
    {
        _core = _core with { Grant = new(number, default, DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddHours(1)) };
        _book.EndCut();
    }

    private CoreImage Draw()
    {
        Grant(1);
        _coin = Coin(1);
        _book.EndCut();
        return Assert.IsType<CoreImage>(Result);
    }
}
