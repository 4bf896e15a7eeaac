using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;

namespace Massif.Hosting.Members;

/// <summary>Stands in the place of a serializer of Akka that could make objects of any type, or stop an actor.</summary>
/// <remarks>The sender of a message names its serializer by number, so it is not enough to bind no types to them.</remarks>
public abstract class RefusingSerializer(ExtendedActorSystem system, int number) : Serializer(system)
{
    /// <inheritdoc />
    public override int Identifier => number;

    /// <inheritdoc />
    public override bool IncludeManifest => false;

    /// <inheritdoc />
    public override byte[] ToBinary(object obj) =>
        throw new SerializationException($"{obj?.GetType()} cannot be sent between a node and its members.");

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, Type type) =>
        throw new SerializationException("Only Massif messages are accepted.");
}

/// <summary>In the place of JSON, which names the types in its text.</summary>
/// <param name="system">The actor system.</param>
/// <param name="settings">Those of JSON, which Akka has for this place.</param>
public sealed class NoJson(ExtendedActorSystem system, Config settings) : RefusingSerializer(system, 1)
{
    /// <summary>Gets the settings that are not used.</summary>
    public Config Settings => settings;
}

/// <summary>In the place of the serializer for any type of Google.Protobuf.</summary>
public sealed class NoProtobuf(ExtendedActorSystem system) : RefusingSerializer(system, 2);

/// <summary>In the place of the messages that start an actor on another machine.</summary>
public sealed class NoDeployment(ExtendedActorSystem system) : RefusingSerializer(system, 3);

/// <summary>In the place of messages in messages, in any depth. Akka sends one for each selection of an actor.</summary>
public sealed class NoContainers(ExtendedActorSystem system) : RefusingSerializer(system, 6);

/// <summary>In the place of errors, whose types the sender names, and of Akka's other messages.</summary>
public sealed class NoOthers(ExtendedActorSystem system) : RefusingSerializer(system, 16);

/// <summary>In the place of the messages that suspend, restart and stop actors.</summary>
public sealed class NoSystemMessages(ExtendedActorSystem system) : RefusingSerializer(system, 22);
