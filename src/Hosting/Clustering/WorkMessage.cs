using System.Buffers.Binary;
using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Serialization;

namespace Massif.Hosting.Clustering;

/// <summary>The kinds of <see cref="WorkMessage"/>.</summary>
internal enum WorkKind : byte
{
    /// <summary>To a member: compile the setup whose number is the tag.</summary>
    Setup,

    /// <summary>To a member: a request for a worker with the setup whose number is the tag.</summary>
    Work,

    /// <summary>To a member: a request for its store. The tag is the key for Cluster Sharding.</summary>
    Store,

    /// <summary>From a member: the result of a request.</summary>
    Reply,

    /// <summary>From a member: why a request failed, in UTF-8.</summary>
    Error,
}

/// <summary>A request to a member, or its reply. The body travels as it is.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Id">A random number that connects a reply with its request. Other members cannot guess it.</param>
/// <param name="Tag">Depends on the kind.</param>
/// <param name="Timeout">How long the node waits for the reply.</param>
/// <param name="Body">The content.</param>
internal sealed record WorkMessage(WorkKind Kind, ulong Id, ulong Tag, TimeSpan Timeout, ReadOnlyMemory<byte> Body);

/// <summary>Serializes a <see cref="WorkMessage"/>.</summary>
public sealed class WorkSerializer(ExtendedActorSystem system) : Serializer(system)
{
    private const int IdAt = 1, TagAt = 9, TimeoutAt = 17, BodyAt = 21;

    /// <inheritdoc />
    public override int Identifier => 7302;

    /// <inheritdoc />
    public override bool IncludeManifest => false;

    /// <inheritdoc />
    public override byte[] ToBinary(object obj)
    {
        var message = (WorkMessage)obj;
        var bytes = GC.AllocateUninitializedArray<byte>(BodyAt + message.Body.Length);
        bytes[0] = (byte)message.Kind;
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(IdAt), message.Id);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(TagAt), message.Tag);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(TimeoutAt), (int)message.Timeout.TotalMilliseconds);
        message.Body.CopyTo(bytes.AsMemory(BodyAt));
        return bytes;
    }

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, Type type)
    {
        if (bytes.Length < BodyAt) throw new SerializationException("The message is too short.");
        return new WorkMessage(
            (WorkKind)bytes[0],
            BinaryPrimitives.ReadUInt64LittleEndian(bytes.AsSpan(IdAt)),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes.AsSpan(TagAt)),
            TimeSpan.FromMilliseconds(Math.Max(0, BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(TimeoutAt)))),
            bytes.AsMemory(BodyAt));
    }
}
