using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Simulation.Mqtt;

namespace Massif.Simulation;

/// <summary>The false tables, register responses and crash-tolerant messages that a Byzantine replica sends to brokers.</summary>
internal sealed class BrokerLies(ILinks links, Prng prng)
{
    private readonly Dictionary<Digest, SignedRegister> _oldest = [];

    /// <summary>Returns the lie of a Byzantine core, which tells these to gateways.</summary>
    public static Lie Create(ByzantineLinks links, Prng liar)
    {
        var lies = new BrokerLies(links.Inner, liar);
        return (to, frame) =>
            links.Core.Domain[to].Role == NodeRole.Gateway ? links.ToGateways.TrySend(to, lies.Replace(to, frame)) : null;
    }

    /// <summary>Returns what to send instead of a frame, and sometimes sends a forged message first.</summary>
    public ReadOnlyMemory<byte> Replace(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (prng.OneIn(8))
        {
            var (topic, client) = prng.Chance(50) ? (TopicPlan.Urgent, TopicPlan.Publishers[0]) : (TopicPlan.Crash, TopicPlan.Revoked);
            links.TrySend(to, DirectFrame.Build(new(to, prng.Next()), TopicPlan.Forged(topic, client, isDirect: true)));
        }

        var body = Frames.BodyOf(frame.Span);
        return (FrameType)Frames.TypeOf(frame.Span) switch
        {
            FrameType.TopicTable => Frames.Make((byte)FrameType.TopicTable, WithAllRights(TopicTable.Read(body)!).ToBytes().Span),
            FrameType.RegisterResponse => RegisterFrames.Build(Falsify(RegisterFrames.ReadResponse(body)!.Value)),
            // It claims to have nothing, or alters the payload of the last message.
            FrameType.RetainedPage => Frames.Make((byte)FrameType.RetainedPage, prng.OneIn(3) ? body[..16] : [.. body[..^1], 0]),
            _ => frame,
        };
    }

    private static TopicTable WithAllRights(TopicTable table)
    {
        string[] all = [.. table.Clients.Select(client => client.Name)];
        return new(table.Version + 1, table.Clients, table.Topics.Select(topic => topic with { Publish = all, Subscribe = all }));
    }

    private RegisterResponse Falsify(RegisterResponse response)
    {
        if (response.Value is not { } signed) return prng.OneIn(4) ? response with { Status = RegisterStatus.Full } : response;
        _oldest.TryAdd(signed.Key, signed);
        var emptied = new RegisterValue(signed.Value.Stamp with { Generation = long.MaxValue }, signed.Value.Expires, default);
        return prng.Below(3) switch
        {
            0 => new(response.Id, response.Status == RegisterStatus.Higher ? RegisterStatus.Stored : RegisterStatus.Read),
            1 => response with { Value = _oldest[signed.Key] },
            _ => response with { Value = new(signed.Key, emptied) { Signer = signed.Signer, Signature = signed.Signature } },
        };
    }
}
