using Massif.Mis.Edge.Collectors.S3;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Pairs;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>The position of a collector on its way to the other machine of a pair.</summary>
public sealed class PairedPositionTests : IPartner, IDisposable
{
    private readonly TemporaryDirectory _own = new();
    private readonly TemporaryDirectory _other = new();
    private readonly List<string> _warnings = [];

    public void Dispose()
    {
        _own.Dispose();
        _other.Dispose();
    }

    void IPartner.Send(PairMessageKind kind, ulong number, ReadOnlyMemory<byte> body) => FilesIn(_other).Take(body);

    void IPartner.Log(string news, bool isError) => _warnings.Add(news);

    [Fact]
    public void The_largest_position_of_a_bucket_reaches_the_partner()
    {
        var position = new ListingPosition(new('p', 1100), DateTimeOffset.UnixEpoch);
        for (var i = 0; !position.IsFull; i++) position.Add(new(new($"{i}", ""), DateTimeOffset.UnixEpoch));
        var bytes = position.Encode();
        PositionIn(_own).Write(bytes);
        FilesIn(_own).Send(this);
        Assert.True(bytes.AsSpan().SequenceEqual(PositionIn(_other).Read()));
    }

    [Fact]
    public void A_position_that_is_too_large_is_reported_once()
    {
        PositionIn(_own).Write(new byte[(8 * 1024 * 1024) + 1]);
        var files = FilesIn(_own);
        for (var tick = 0; tick < 20; tick++) files.Send(this);
        Assert.Contains("input trail", Assert.Single(_warnings), StringComparison.Ordinal);
        Assert.Null(PositionIn(_other).Read());
    }

    private static StateFile PositionIn(TemporaryDirectory home) => new(Path.Combine(home.Path, "trail"));

    private PairedFiles FilesIn(TemporaryDirectory home) => new(home.Path, () => ["trail"], () => home == _own, NullLogger.Instance);
}
