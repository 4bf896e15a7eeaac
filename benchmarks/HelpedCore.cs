using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Members;
using Massif.Provisioning;

namespace Massif.Benchmarks;

/// <summary>Members in processes of their own, and the part of a core that asks them, in this process.</summary>
internal sealed class HelpedCore : IAsyncDisposable
{
    /// <summary>The name of this process in results.</summary>
    public const string Id = "core";

    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan StopTime = TimeSpan.FromSeconds(8);

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-bench-").FullName;
    private readonly List<INodeProcess> _members = [];
    private readonly X509Certificate2 _certificate;
    private readonly MemberSystem _system;

    private HelpedCore(BenchRun run, DomainDescription domain, int members)
    {
        using var ports = new FreePorts();
        var (certificate, key, pin) = MemberOptions.MakeKeys(domain.Name, Id, DateTimeOffset.UtcNow);
        _certificate = X509Certificate2.CreateFromPem(certificate, key);
        var core = new MemberAddress(Id, Port(), pin);
        var addresses = Enumerable.Range(1, members).Select(number => Launch($"m{number}")).ToList();
        Matches = new(domain, run.Request.RulesText);
        _system = MemberSystem.Start(
            core.Address, _certificate, addresses, system => new MatchLeader(system, Matches, addresses, TimeProvider.System));

        HostPort Port() => new("127.0.0.1", ports.Next());

        MemberAddress Launch(string id)
        {
            var home = Directory.CreateDirectory(Path.Combine(_directory, id)).FullName;
            var (own, ownKey, ownPin) = MemberOptions.MakeKeys(domain.Name, id, DateTimeOffset.UtcNow);
            var options = new MemberOptions(id, Port(), core);
            var file = Path.Combine(home, MemberOptions.FileName);
            File.WriteAllText(file, options.ToYaml());
            File.WriteAllText(Path.Combine(home, MemberOptions.CertificateName), own);
            File.WriteAllText(Path.Combine(home, MemberOptions.KeyName), ownKey);
            _members.Add(run.Request.Launch(id, ["member", "-c", file], Path.Combine(home, "output.log")));
            return new(id, options.Listen, ownPin);
        }
    }

    /// <summary>Gets what correlation asks.</summary>
    public MatchByMembers Matches { get; }

    /// <summary>Gets in how many batches the members found the matches.</summary>
    public long Found => Matches.Members.Sum(member => member.Batches);

    /// <summary>Starts the members.</summary>
    public static HelpedCore Start(BenchRun run, DomainDescription domain, int members)
    {
        var core = new HelpedCore(run, domain, members);
        foreach (var member in core._members) member.Start();
        return core;
    }

    /// <summary>Puts this process and its members on the processors in turn, and says where they are.</summary>
    public string UseProcessors(IReadOnlyList<int> processors)
    {
        var places = _members.Select((member, i) => (Id: $"m{i + 1}", Process: ProcessOf(member))).Prepend((Id, Environment.ProcessId))
            .Select((one, i) => (one.Item1, one.Item2, Processor: processors[i % processors.Count]))
            .ToList();
        foreach (var (_, process, processor) in places) Processors.Use(process, [processor]);
        return string.Join(", ", places.Select(place => $"{place.Item1} on processor {place.Processor}"));
    }

    /// <summary>Lets only the first members run, and waits until the core knows it.</summary>
    public async Task UseAsync(int members, CancellationToken cancel)
    {
        for (var i = 0; i < _members.Count; i++)
        {
            if (i < members) _members[i].Resume();
            else _members[i].Freeze();
        }

        for (var watch = Stopwatch.StartNew(); !Holds(); await Task.Delay(50, cancel))
        {
            if (watch.Elapsed < StartTime) continue;
            var said = string.Join(' ', _members.Select(member => member.LastWords()));
            throw new BenchException($"a member does not help: {string.Join(", ", Matches.Members)}. {said}");
        }

        bool Holds() => Matches.Members.Length == _members.Count
            && Matches.Members.Select((member, i) => member.Trouble is null == i < members).All(isRight => isRight);
    }

    /// <summary>Returns the CPU time of this process and of each member.</summary>
    public Dictionary<string, TimeSpan> Cpu() => new(
        _members.Select((member, i) => KeyValuePair.Create($"m{i + 1}", Read(member, process => process.TotalProcessorTime)))
            .Prepend(KeyValuePair.Create(Id, Environment.CpuUsage.TotalTime)));

    /// <summary>Returns the largest memory of each member in MiB.</summary>
    public Dictionary<string, double> Memory() => new(_members.Select((member, i) =>
        KeyValuePair.Create($"m{i + 1}", Math.Round(Read(member, process => process.PeakWorkingSet64) / 1048576.0, 1))));

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            member.Resume();
            member.AskToStop();
        }

        await _system.DisposeAsync();
        foreach (var member in _members)
        {
            member.WaitForEnd(StopTime);
            member.Dispose();
        }

        _certificate.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private static T Read<T>(INodeProcess member, Func<Process, T> of)
    {
        using var process = Process.GetProcessById(ProcessOf(member));
        return of(process);
    }

    private static int ProcessOf(INodeProcess member) =>
        member.ProcessId ?? throw new BenchException($"a member exited unexpectedly: {member.LastWords()}");
}

/// <summary>The processors of this machine.</summary>
internal static class Processors
{
    /// <summary>Returns the numbers of those that this process may use.</summary>
    public static IReadOnlyList<int> Own()
    {
        if (!OperatingSystem.IsLinux()) throw new BenchException("members can only be measured on Linux, which has taskset");
        using var self = Process.GetCurrentProcess();
        var mask = (ulong)self.ProcessorAffinity;
        return [.. Enumerable.Range(0, 64).Where(number => (mask >> number & 1) != 0)];
    }

    /// <summary>Keeps all threads of a process on some processors, with taskset(1).</summary>
    public static void Use(int process, IEnumerable<int> processors)
    {
        string[] arguments = ["-a", "-c", "-p", string.Join(',', processors), process.ToString(CultureInfo.InvariantCulture)];
        try
        {
            using var taskset = Process.Start(new ProcessStartInfo("taskset", arguments) { RedirectStandardOutput = true })!;
            taskset.StandardOutput.ReadToEnd();
            taskset.WaitForExit();
            if (taskset.ExitCode != 0) throw new BenchException($"taskset {string.Join(' ', arguments)}: code {taskset.ExitCode}");
        }
        catch (System.ComponentModel.Win32Exception missing)
        {
            throw new BenchException($"taskset is needed to give each process a dedicated processor: {missing.Message}");
        }
    }
}
