using System.Buffers.Binary;
using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>What distinguishes a source from others, as it stands in one event. Longer texts are cut.</summary>
/// <param name="input">Number of the input.</param>
/// <param name="address">Address of the sender; the default if the lines do not come from a network.</param>
/// <param name="origin">The file or unit from which the lines come; empty if they come from a network.</param>
/// <param name="host">The host in the line.</param>
/// <param name="application">The application in the line.</param>
public readonly ref struct SourceKey(
    int input, IpAddress address, ReadOnlySpan<byte> origin, ReadOnlySpan<byte> host, ReadOnlySpan<byte> application)
{
    /// <summary>Most bytes of a file, a unit or a host.</summary>
    public const int TextBytesMax = 128;

    /// <summary>Most bytes of an application (RFC 5424 section 6).</summary>
    public const int ApplicationBytesMax = 48;

    private const ulong Factor = 0x9E37_79B9_7F4A_7C15; // Odd, with as many ones as zeros: the golden ratio.

    private static readonly ulong Seed = ((ulong)(uint)HashCode.Combine(1) << 32) | (uint)HashCode.Combine(2); // Random in each process.

    /// <summary>Gets the number of the input.</summary>
    public int Input { get; } = input;

    /// <summary>Gets the address of the sender.</summary>
    public IpAddress Address { get; } = address;

    /// <summary>Gets the file or unit.</summary>
    public ReadOnlySpan<byte> Origin { get; } = origin.Length > TextBytesMax ? origin[..TextBytesMax] : origin;

    /// <summary>Gets the host.</summary>
    public ReadOnlySpan<byte> Host { get; } = host.Length > TextBytesMax ? host[..TextBytesMax] : host;

    /// <summary>Gets the application.</summary>
    public ReadOnlySpan<byte> Application { get; } =
        application.Length > ApplicationBytesMax ? application[..ApplicationBytesMax] : application;

    /// <summary>
    /// Returns a hash that differs in each process, so that senders cannot choose names with the same one. It has 64 bits, so two of the
    /// sources of an edge never share one by chance.
    /// </summary>
    public ulong Hash()
    {
        var hash = Mix(Seed ^ (ulong)Address.Value, Factor ^ (ulong)(Address.Value >> 64) ^ (uint)Input);
        hash = Mix(hash, Host);
        hash = Mix(hash, Application);
        return Origin.IsEmpty ? hash : Mix(hash, Origin);
    }

    private static ulong Mix(ulong hash, ReadOnlySpan<byte> text)
    {
        hash += (ulong)text.Length; // Parts of the text may be read twice, but with its length they say all of it.
        if (text.Length >= sizeof(ulong))
        {
            for (var rest = text; rest.Length > sizeof(ulong); rest = rest[sizeof(ulong)..])
                hash = Mix(hash ^ BinaryPrimitives.ReadUInt64LittleEndian(rest), Factor);
            return Mix(hash ^ BinaryPrimitives.ReadUInt64LittleEndian(text[^sizeof(ulong)..]), Factor);
        }

        if (text.Length >= sizeof(uint))
        {
            var end = BinaryPrimitives.ReadUInt32LittleEndian(text[^sizeof(uint)..]);
            return Mix(hash ^ BinaryPrimitives.ReadUInt32LittleEndian(text) ^ ((ulong)end << 32), Factor);
        }

        return text.IsEmpty ? hash : Mix(hash ^ text[0] ^ ((ulong)text[text.Length / 2] << 8) ^ ((ulong)text[^1] << 16), Factor);
    }

    private static ulong Mix(ulong left, ulong right) => Math.BigMul(left, right, out var low) ^ low;
}
