using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch.SysMsg;
using Akka.Remote.Serialization;
using Akka.Serialization;

namespace Massif.Hosting.Clustering;

/// <summary>Replaces a serializer of Akka that can create objects of any type.</summary>
/// <remarks>The sender of a message chooses the serializer by its number, so it is not enough to bind no types to it.</remarks>
public abstract class RejectingSerializer(ExtendedActorSystem system, int number, string format) : Serializer(system)
{
    /// <inheritdoc />
    public override int Identifier => number;

    /// <inheritdoc />
    public override bool IncludeManifest => false;

    /// <inheritdoc />
    public override byte[] ToBinary(object obj) => throw new SerializationException($"{obj?.GetType()} cannot be sent in a cluster.");

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, Type type) => throw Reject(system, type?.FullName ?? format);

    /// <summary>Counts and logs a message of an unlisted type, and returns the exception that makes Akka drop it.</summary>
    internal static SerializationException Reject(ActorSystem system, string type)
    {
        ClusterSystem.EndpointOf(system).Rejections.Add("message_type", $"a message whose type is not allowed: {type}");
        return new($"The message type is not allowed: {type}");
    }
}

/// <summary>Replaces JSON, which names the types in its text.</summary>
/// <param name="system">The actor system.</param>
/// <param name="settings">The settings that Akka passes to the serializer of this name.</param>
public sealed class NoJson(ExtendedActorSystem system, Config settings) : RejectingSerializer(system, 1, "JSON")
{
    /// <summary>Gets the unused settings.</summary>
    public Config Settings => settings;
}

/// <summary>Replaces the serializer for any type of Google.Protobuf.</summary>
public sealed class NoProtobuf(ExtendedActorSystem system) : RejectingSerializer(system, 2, "Protobuf");

/// <summary>Replaces the messages that start an actor on another machine.</summary>
public sealed class NoDeployment(ExtendedActorSystem system) : RejectingSerializer(system, 3, "remote deployment");

/// <summary>Replaces Akka.Delivery, whose messages name a generic type.</summary>
public sealed class NoReliableDelivery(ExtendedActorSystem system) : RejectingSerializer(system, 36, "reliable delivery");

/// <summary>Of Akka's miscellaneous messages, accepts only those that find an actor. Others stop actors or carry exceptions.</summary>
public sealed class IdentitySerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    private readonly MiscMessageSerializer _akka = new(system);

    /// <inheritdoc />
    public override int Identifier => 16;

    /// <inheritdoc />
    public override string Manifest(object o) => _akka.Manifest(o);

    /// <inheritdoc />
    public override byte[] ToBinary(object obj) => _akka.ToBinary(obj);

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, string manifest) => manifest is "ID" or "AID" or "RWHB" or "RWHR"
        ? _akka.FromBinary(bytes, manifest) // Identify, ActorIdentity, and the heartbeats of a remote watch.
        : throw RejectingSerializer.Reject(system, $"Akka message {manifest}");
}

/// <summary>Of Akka's system messages, accepts only those of DeathWatch, which Cluster Sharding needs.</summary>
public sealed class WatchSerializer(ExtendedActorSystem system) : Serializer(system)
{
    private readonly SystemMessageSerializer _akka = new(system);

    /// <inheritdoc />
    public override int Identifier => 22;

    /// <inheritdoc />
    public override bool IncludeManifest => true;

    /// <inheritdoc />
    public override byte[] ToBinary(object obj) => _akka.ToBinary(obj);

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, Type type) =>
        type == typeof(Watch) || type == typeof(Unwatch) || type == typeof(DeathWatchNotification)
            ? _akka.FromBinary(bytes, type)
            : throw RejectingSerializer.Reject(system, type?.FullName ?? "system message");
}
