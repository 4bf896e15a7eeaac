using Massif.Contracts;

namespace Massif.Mis.Edge.Inputs;

/// <summary>What a listener for enrolled agents needs from its edge. Keys are those of the TLS clients. Thread-safe.</summary>
internal interface IAgentServer
{
    /// <summary>Returns the agent that has a key; null if the edge does not admit it.</summary>
    EnrolledAgent? Find(string key);

    /// <summary>Explains why a key is not admitted.</summary>
    AgentResponse Reject(string key);

    /// <summary>Returns the response to a poll for commands if the agent may not get them; null if it may.</summary>
    ReadOnlyMemory<byte>? WithholdCommands(string key);

    /// <summary>Responds to an <see cref="AgentPoll"/>.</summary>
    byte[] Respond(string key, ReadOnlySpan<byte> request, DateTimeOffset now);
}
