using System.Text;
using Massif.Reb.Protocol.Tests.Registers;

namespace Massif.Reb.Protocol.Tests;

/// <summary>Runs a transcript of one register with two gateways and four replicas. A request waits until it is delivered.</summary>
internal sealed class RegisterRig : IRig
{
    private readonly StringBuilder _output;
    private readonly RegisterOperations[] _gateways;
    private readonly RegisterReplica[] _replicas;
    private readonly RegisterRequest[] _requests = new RegisterRequest[2];

    public RegisterRig(StringBuilder output)
    {
        _output = output;
        _gateways = [Gateway(0), Gateway(1)];
        _replicas = [.. Enumerable.Range(0, 4).Select(_ => new RegisterReplica(new(), 2, new RegisterHost()) { IsReady = true })];
    }

    public void Run(Words words)
    {
        var index = Names.Replica(words[1]).Index;
        var gateway = _gateways[index];
        switch (words.Name)
        {
            case "read":
                gateway.Read(default, (outcome, value) => Print($"g{index} read: {outcome} {RegisterHost.DataOf(value)}"));
                break;
            case "write":
                var stamp = new RegisterStamp(words.Get("generation", 1), index, words.Get("revision", 1));
                gateway.Write(default, RegisterHost.Value(stamp, words[2]), outcome => Print($"g{index} write: {outcome}"));
                break;
            case "deliver":
                foreach (var to in words[2].Split(',').Select(Names.Replica))
                {
                    var response = _replicas[to.Index].OnRequest(index, _requests[index], default, 0)!.Value;
                    Print($"{to} responds {response.Status} {RegisterHost.DataOf(response.Value?.Value)}");
                    gateway.OnResponse(to, response);
                }

                break;
            default: throw new ArgumentException($"Unknown command {words.Name}.", nameof(words));
        }

        gateway.EndTurn(default, ReplicaSet.FirstOf(4));
    }

    private RegisterOperations Gateway(ushort index) => new(Quorums.ForGroupOf(4), 0, new RegisterHost(index)
    {
        OnRequest = (_, request) =>
        {
            if (request == _requests[index]) return;
            _requests[index] = request;
            Print($"g{index} sends {(request.Value is null ? "READ" : "WRITE")} {RegisterHost.DataOf(request.Value?.Value)}");
        },
    });

    private void Print(string line) => _output.Append(line.TrimEnd()).Append('\n');
}
