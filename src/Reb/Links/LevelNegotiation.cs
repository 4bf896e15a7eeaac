using System.Globalization;
using System.Net.Security;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Finds the highest feature level that both ends of a link support, using TLS application protocols (ALPN).</summary>
/// <remarks>
/// Release 0.1.0 rejects a longer Hello, but it neither offers nor checks application protocols. The result is informational: the
/// formats on a link depend only on the domain's active level.
/// </remarks>
internal static class LevelNegotiation
{
    /// <summary>Returns one protocol per level from 2 up, newest first. TLS would fail if two lists had no protocol in common.</summary>
    public static List<SslApplicationProtocol> Protocols() => [.. FeatureLevels.Stated.Reverse().Select(ProtocolOf)];

    /// <summary>Returns the level of a negotiated protocol. A peer that negotiated none supports only level 1.</summary>
    public static int LevelOf(SslApplicationProtocol negotiated) =>
        FeatureLevels.Stated.FirstOrDefault(level => ProtocolOf(level) == negotiated, FeatureLevels.Level1);

    private static SslApplicationProtocol ProtocolOf(int level) => new(string.Create(CultureInfo.InvariantCulture, $"massif/{level}"));
}
