using System.Collections.Immutable;
using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;

namespace Massif.Hosting.Clustering;

/// <summary>A small message that is serialized with Hyperion. Its type must be in <see cref="ControlSerializer.Allowed"/>.</summary>
internal interface IControlMessage;

/// <summary>What a member tells its node once a second, and when it has compiled a setup.</summary>
/// <param name="Setup">The number of the last setup that it has tried to compile; 0 for none.</param>
/// <param name="SetupError">Why that failed; null if it succeeded.</param>
/// <param name="Load">The CPU usage of its process, in percent of all processors.</param>
/// <param name="HasStore">Whether it can store blocks at all.</param>
/// <param name="StoreTrouble">Why it stores nothing new; null if it does.</param>
/// <param name="IsFull">Whether that reason is a full disk.</param>
internal sealed record MemberStatusReport(
    ulong Setup, string? SetupError, int Load, bool HasStore, string? StoreTrouble, bool IsFull = false) : IControlMessage;

/// <summary>What a machine of a paired edge tells the other once a second, so that they form one cluster.</summary>
/// <param name="IsJoined">Whether the sender is in a cluster.</param>
internal sealed record PartnerInvitation(bool IsJoined) : IControlMessage;

/// <summary>Hyperion, restricted to the control messages.</summary>
/// <param name="system">The actor system.</param>
/// <param name="settings">Hyperion's settings, including its <c>allowed-types</c>.</param>
public sealed class ControlSerializer(ExtendedActorSystem system, Config settings) : HyperionSerializer(system, settings)
{
    // When writing, Hyperion 0.12.2 looks up long type names in a list of short ones, so its allow-list rejects every type.
    private readonly HyperionSerializer _writer = new(system);

    /// <summary>Gets the allow-list.</summary>
    internal static ImmutableArray<Type> Allowed { get; } = [typeof(MemberStatusReport), typeof(PartnerInvitation)];

    /// <inheritdoc />
    public override byte[] ToBinary(object obj) => _writer.ToBinary(obj);

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, Type type)
    {
        object? message;
        try
        {
            message = base.FromBinary(bytes, type);
        }
        catch (SerializationException failure)
        {
            var cause = failure.GetBaseException();
            throw RejectingSerializer.Reject(system, cause is Hyperion.Internal.EvilDeserializationException evil
                ? evil.BadTypeString
                : cause.Message);
        }

        // Hyperion does not apply the list to primitive types.
        return message as IControlMessage ?? throw RejectingSerializer.Reject(system, message?.GetType().FullName ?? "null");
    }
}
