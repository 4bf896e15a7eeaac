using System.Text;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Tests.Collectors;
using Massif.Mis.Edge.Tests.Inputs;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Tests.Marks;

/// <summary>A record that a collector fetches again is dropped after a crash, but stored if the position is gone.</summary>
public sealed class CollectorMarksTests : IDisposable
{
    private static readonly SourceMark Mark = new(SourceMark.OriginOf("idp", "record"), 1);

    private readonly TemporaryDirectory _home = new();
    private readonly MessageSink _messages = new();

    public void Dispose() => _home.Dispose();

    [Theory]
    [InlineData("next page")]
    [InlineData(null)]
    public async Task A_record_is_stored_again_only_after_the_position_is_deleted(string? position)
    {
        var first = await FetchAsync();
        await first.CommitAsync(position is null ? null : Encoding.UTF8.GetBytes(position), default);
        await FetchAsync();
        Assert.Single(_messages.Texts);

        Assert.True(File.Exists(_home["state/position"]));
        File.Delete(_home["state/position"]);
        await FetchAsync();

        Assert.Equal(2, _messages.Texts.Count);
        Assert.All(_messages.Marks, mark => Assert.Equal(SourceMark.GroupOf(Mark.Origin), SourceMark.GroupOf(mark.Origin)));
    }

    [Fact]
    public async Task A_crash_before_the_first_position_repeats_nothing_and_is_no_loss()
    {
        await FetchAsync();

        var restarted = await FetchAsync();

        Assert.Single(_messages.Texts);
        Assert.Null(restarted.ReadPosition());
        Assert.False(restarted.HasLostPosition);
    }

    [Fact]
    public async Task A_position_stays_lost_across_a_crash_until_the_next_one_is_saved()
    {
        await (await FetchAsync()).CommitAsync([1], default);
        File.Delete(_home["state/position"]);
        await FetchAsync();

        var restarted = await FetchAsync();
        Assert.Equal(2, _messages.Texts.Count);
        Assert.True(restarted.HasLostPosition);

        await restarted.CommitAsync([2], default);
        Assert.False(restarted.HasLostPosition);
        Assert.Equal([2], restarted.ReadPosition());
    }

    /// <summary>Starts the sink of a collector, and passes it the record.</summary>
    private async Task<CollectorSink> FetchAsync()
    {
        var options = PollerRig.Read("type: okta, url: 'https://corp.example', token_file: token", out _);
        var sink = new CollectorSink(options, new InputContext(0, _messages, TimeProvider.System) { StateDirectory = _home["state"] });
        await sink.AddAsync("{}"u8.ToArray(), Mark, new(), default);
        return sink;
    }
}
