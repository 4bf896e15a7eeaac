using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Massif.Cep;
using Massif.Events;
using Massif.Hosting.Members;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Members;

/// <summary>What a core and its members say to each other about matches.</summary>
internal static class MatchMessages
{
    /// <summary>From the core: are you there? The number is that of the rules that hold.</summary>
    public const byte Ping = 1;

    /// <summary>From the core: the rules with this number.</summary>
    public const byte Rules = 2;

    /// <summary>From the core: find the matches of this batch.</summary>
    public const byte Batch = 3;

    /// <summary>From a member: it has the rules with this number; 0 for none.</summary>
    public const byte Ready = 4;

    /// <summary>From a member: the matches of the batch with this number.</summary>
    public const byte Matches = 5;

    /// <summary>From a member: it cannot use the rules with this number, because it runs a different build.</summary>
    public const byte OtherRules = 6;

    /// <summary>How long a core waits for the matches of a batch. Long before, it finds them by itself.</summary>
    public static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(3);

    private const char Separator = '\n'; // No channel has it in its name.

    /// <summary>Returns rules as a message, with the build of the program: another one can find other matches for them.</summary>
    public static MemberMessage OfRules(ulong number, RuleSet rules, string text, IEnumerable<string> channels)
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.Write(rules.Digest.AsSpan());
        var names = Encoding.UTF8.GetBytes(string.Join(Separator, [Build, .. channels]));
        BinaryPrimitives.WriteInt32LittleEndian(bytes.GetSpan(sizeof(int)), names.Length);
        bytes.Advance(sizeof(int));
        bytes.Write(names);
        bytes.Write(Encoding.UTF8.GetBytes(text));
        return new(Rules, number, bytes.WrittenMemory);
    }

    /// <summary>Gets what tells the code that finds matches from other code, also of the same version.</summary>
    /// <remarks>The compiler makes the id of a module from what it compiles. So nothing has to be read or hashed here.</remarks>
    public static string Build { get; } = string.Join(
        ' ', new[] { typeof(MatchMessages), typeof(EventMatcher), typeof(BatchReader) }.Select(type => type.Module.ModuleVersionId));

    /// <summary>Reads rules.</summary>
    /// <exception cref="ArgumentException">They have another form.</exception>
    public static (byte[] Digest, string Build, string[] Channels, string Text) ReadRules(ReadOnlySpan<byte> body)
    {
        var length = BinaryPrimitives.ReadInt32LittleEndian(body[Digest.Length..]);
        var rest = body[(Digest.Length + sizeof(int))..];
        var names = Encoding.UTF8.GetString(rest[..length]).Split(Separator);
        return (
            body[..Digest.Length].ToArray(),
            names[0],
            names[1..],
            Encoding.UTF8.GetString(rest[length..]));
    }

    /// <summary>Returns the answer of a member.</summary>
    /// <param name="number">The number of its rules.</param>
    /// <param name="load">Its load since the last answer, in percent.</param>
    public static MemberMessage OfReady(ulong number, int load) => new(Ready, number, new[] { (byte)Math.Clamp(load, 0, 100) });

    /// <summary>Returns a batch as a message.</summary>
    public static MemberMessage OfBatch(ulong number, int unpackedLength, ReadOnlyMemory<byte> payload)
    {
        var body = new byte[sizeof(int) + payload.Length];
        BinaryPrimitives.WriteInt32LittleEndian(body, unpackedLength);
        payload.CopyTo(body.AsMemory(sizeof(int)));
        return new(Batch, number, body);
    }

    /// <summary>Reads a batch.</summary>
    public static (int UnpackedLength, ReadOnlyMemory<byte> Payload) ReadBatch(ReadOnlyMemory<byte> body) =>
        (BinaryPrimitives.ReadInt32LittleEndian(body.Span), body[sizeof(int)..]);
}
