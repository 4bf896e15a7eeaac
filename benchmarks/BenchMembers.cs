using System.Diagnostics;
using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Benchmarks;

/// <summary>The members of one node of a benchmark's domain, as processes on free loopback ports.</summary>
internal sealed class BenchMembers : IDisposable
{
    private static readonly TimeSpan StopTime = TimeSpan.FromSeconds(8);

    private readonly Dictionary<string, (string File, INodeProcess Process)> _members = [];

    /// <summary>Writes the files that <c>massif domain add member</c> writes, and starts the members. Zero members need none.</summary>
    public BenchMembers(BenchRequest request, BenchDomain domain, DomainNode node, int count)
    {
        if (count == 0) return;
        var nodeHome = Path.GetDirectoryName(domain.NodeFile(node.Id))!;
        using (var ports = new FreePorts())
        {
            var own = new MemberAddress(node.Id, new HostPort("127.0.0.1", ports.Next()), Reb.Protocol.Digest.Of(node.PublicKey.Span));
            var listed = new List<MemberAddress>();
            foreach (var id in Enumerable.Range(1, count).Select(number => $"m{number}"))
            {
                var home = Directory.CreateDirectory(Path.Combine(nodeHome, "..", "..", "members", id)).FullName;
                var (certificate, key, pin) = MemberOptions.MakeKeys(domain.Domain.Name, id, DateTimeOffset.UtcNow);
                var options = new MemberOptions(id, new("127.0.0.1", ports.Next()), own, node.Role);
                var file = Path.Combine(home, MemberOptions.FileName);
                File.WriteAllText(file, options.ToYaml());
                File.WriteAllText(Path.Combine(home, MemberOptions.CertificateName), certificate);
                File.WriteAllText(Path.Combine(home, MemberOptions.KeyName), key);
                listed.Add(new(id, options.Listen, pin));
                _members.Add(id, (file, request.Launch(id, ["member", "-c", file], Path.Combine(home, "output.log"))));
            }

            File.WriteAllText(Path.Combine(nodeHome, MemberList.FileName), new MemberList(own.Address, listed).ToYaml(node.Id));
        }

        foreach (var member in _members.Values) member.Process.Start();
    }

    /// <summary>Gets the last lines that the members printed.</summary>
    public string LastWords => string.Join(' ', _members.Values.Select(member => member.Process.LastWords()));

    /// <summary>Returns the size of the files in a directory and below it; 0 if it does not exist.</summary>
    public static long BytesUnder(string directory) => Directory.Exists(directory)
        ? new DirectoryInfo(directory).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Exists ? file.Length : 0)
        : 0;

    /// <summary>Returns the CPU time of each member.</summary>
    public Usage Used() => new(_members.ToDictionary(member => member.Key, member =>
    {
        using var process = Process.GetProcessById(
            member.Value.Process.ProcessId ?? throw new BenchException($"{member.Key} exited unexpectedly: {LastWords}"));
        return process.TotalProcessorTime;
    }));

    /// <summary>Returns the bytes in the data directory of each member.</summary>
    public Dictionary<string, long> Stored() =>
        _members.ToDictionary(member => member.Key, member => BytesUnder(MemberOptions.DataDirectoryOf(member.Value.File)));

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var member in _members.Values) member.Process.AskToStop();
        foreach (var member in _members.Values)
        {
            member.Process.WaitForEnd(StopTime);
            member.Process.Dispose();
        }
    }
}
