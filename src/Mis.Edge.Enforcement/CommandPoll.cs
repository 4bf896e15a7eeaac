using System.Globalization;
using System.Text;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>An agent's request for signed commands, and the prefixes of the responses (docs/internals/protocols/commands.md).</summary>
/// <param name="DomainEpoch">The epoch of the agent's domain description.</param>
/// <param name="Epoch">The epoch of the state that the agent has.</param>
/// <param name="Index">The index of that state.</param>
internal readonly record struct CommandPoll(uint DomainEpoch, uint Epoch, long Index)
{
    /// <summary>The longest response: a whole state with its signatures.</summary>
    public const int ResponseBytesMax = 1024 * 1024;

    /// <summary>Gets the whole response if there is nothing new.</summary>
    public static ReadOnlySpan<byte> Unchanged => "200 unchanged"u8;

    /// <summary>Gets what precedes a state with its signatures.</summary>
    public static ReadOnlySpan<byte> State => "200 state\n"u8;

    /// <summary>Gets what precedes the description of the agent's next epoch.</summary>
    public static ReadOnlySpan<byte> Description => "200 domain\n"u8;

    /// <summary>Returns the data of the request.</summary>
    public byte[] ToBytes() => Encoding.ASCII.GetBytes(FormattableString.Invariant($"{DomainEpoch} {Epoch} {Index}"));

    /// <summary>Reads a request; null if it is malformed.</summary>
    public static CommandPoll? Read(ReadOnlySpan<byte> request) => Encoding.ASCII.GetString(request).Split(' ') is [var a, var b, var c]
        && uint.TryParse(a, NumberStyles.None, CultureInfo.InvariantCulture, out var domainEpoch)
        && uint.TryParse(b, NumberStyles.None, CultureInfo.InvariantCulture, out var epoch)
        && long.TryParse(c, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
            ? new(domainEpoch, epoch, index)
            : null;
}
