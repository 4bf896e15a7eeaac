using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Provisioning;

/// <summary>
/// The directory that <c>massif init</c> made, as the place where an operator prepares changes. A change is first written to <c>next/</c>
/// with all its keys, then sent to the cores, and put in place when they have taken it. So a crash in between loses nothing.
/// </summary>
/// <remarks>
/// A node that is replaced or removed keeps its old directory under <c>replaced/</c>: the spool of an edge may have events that nobody else
/// has.
/// </remarks>
public sealed class DomainDirectory(string path)
{
    /// <summary>The folder with the settings of nodes that generated their own keys, and that cannot be started from here.</summary>
    public const string Joined = "joined";

    /// <summary>The folder that only a domain that was founded by tokens has.</summary>
    public const string FoundingFolder = "founding";

    /// <summary>The file with the address of a joined machine, which the description lacks for edges and gateways.</summary>
    internal const string HostFile = "host";

    private const string DescriptionFile = "domain.yaml";
    private const string StateFile = "restart.state";
    private const string SeenFile = "restart.seen";
    private const int LockAttempts = 500, LockPauseMs = 20;

    // Folders whose folders have a copy of the description.
    private static readonly string[] Owners = ["nodes", "partners", "clients", Joined, NewWarden.FolderName];

    private string Staged => Path.Combine(path, "next");

    /// <summary>Returns the change that was prepared and not put in place; null if there is none.</summary>
    public SignedText? Pending() => DecisionIn(Staged);

    /// <summary>Keeps the state of a restart beside the change that names it, so that an interrupted command can go on.</summary>
    public void KeepState(ReadOnlySpan<byte> state) => File.WriteAllBytes(Path.Combine(Staged, StateFile), state);

    /// <summary>Keeps the hashes of the cores' states on which a restart is based, by core.</summary>
    public void KeepSeen(IReadOnlyDictionary<string, string> seen) =>
        File.WriteAllLines(Path.Combine(Staged, SeenFile), seen.Select(one => $"{one.Key} {one.Value}"));

    /// <summary>Returns what <see cref="KeepState"/> and <see cref="KeepSeen"/> kept for the pending change; null if nothing.</summary>
    public (byte[] State, Dictionary<string, string> Seen)? PendingRestart()
    {
        var (state, seen) = (Path.Combine(Staged, StateFile), Path.Combine(Staged, SeenFile));
        if (!File.Exists(state) || !File.Exists(seen)) return null;
        return (File.ReadAllBytes(state), File.ReadLines(seen).Select(line => line.Split(' ')).ToDictionary(one => one[0], one => one[^1]));
    }

    /// <summary>Makes a proposal that was prepared here and put aside the pending change. Returns false if there is none.</summary>
    /// <param name="approved">The proposal with its approvals.</param>
    public bool Resume(SignedText approved)
    {
        if (PreparedFor(approved).FirstOrDefault() is not { } prepared) return false;
        if (prepared != Staged)
        {
            PutAside();
            Directory.Move(prepared, Staged);
        }

        Replace(Path.Combine(Staged, DescriptionFile), approved);
        return true;
    }

    /// <summary>Returns the restarts that were prepared, with their states, also those that were put aside: a core may have one.</summary>
    public IEnumerable<(SignedText Decision, byte[] State)> PreparedRestarts()
    {
        foreach (var prepared in Directory.EnumerateDirectories(path, "next*"))
        {
            var state = Path.Combine(prepared, StateFile);
            if (File.Exists(state) && DecisionIn(prepared) is { } decision) yield return (decision, File.ReadAllBytes(state));
        }
    }

    /// <summary>Returns the settings of the nodes whose directories are here.</summary>
    /// <param name="edge">Reads the section of an edge.</param>
    public IReadOnlyList<NodeOptions> Nodes(EdgeSectionReader edge)
    {
        var home = Path.Combine(path, "nodes");
        if (!Directory.Exists(home)) return [];
        return
        [
            .. Directory.EnumerateDirectories(home).Select(node => Path.Combine(node, "node.yaml")).Where(File.Exists)
                .Select(file => NodeOptions.Load(file, edge).Options).OfType<NodeOptions>(),
        ];
    }

    /// <summary>Returns the text of a node's <c>node.yaml</c>; null if it is not here.</summary>
    public string? NodeText(string id) => new[] { "nodes", Joined }.Select(folder => Path.Combine(path, folder, id, "node.yaml"))
        .Prepend(Path.Combine(path, NewWarden.FolderName, id, NewWarden.Template, "node.yaml"))
        .Where(File.Exists).Select(File.ReadAllText).FirstOrDefault();

    /// <summary>Returns the address with which a node was invited; null if it is unknown.</summary>
    public string? HostOf(string id) =>
        Path.Combine(path, Joined, id, HostFile) is var file && File.Exists(file) ? File.ReadAllText(file).Trim() : null;

    /// <summary>Returns the rules of the cores here, for a new core; null if there are none.</summary>
    public string? Rules()
    {
        if (Path.Combine(path, FoundingFolder, "rules.yaml") is var first && File.Exists(first)) return File.ReadAllText(first);
        var home = Path.Combine(path, "nodes");
        var inNodes = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 1 }; // Skips hidden ones.
        return Directory.Exists(home)
            ? Directory.EnumerateFiles(home, "rules.yaml", inNodes).Order(StringComparer.Ordinal)
                .Select(file => PackedText.Unpack(File.ReadAllText(file), out _)).FirstOrDefault()
            : null;
    }

    /// <summary>
    /// Returns whether an operator with this id was removed. The cores know operators by their ids, so with a new one the old certificate
    /// would be valid again.
    /// </summary>
    public bool HadOperator(string id, OperatorRole role)
    {
        var removed = Path.Combine(path, "replaced");
        if (!Directory.Exists(removed)) return false;
        var certificates = Directory.EnumerateDirectories(removed, id + "-*").Select(home => Path.Combine(home, "cert.pem"));
        return certificates.Where(File.Exists).Any(file =>
        {
            using var certificate = X509CertificateLoader.LoadCertificateFromFile(file);
            return DomainTrust.NameOf(certificate)?.EndsWith($"/{DomainTrust.RoleOf(role)}/{id}", StringComparison.Ordinal) == true;
        });
    }

    /// <summary>Writes a change to <c>next/</c>, with a complete directory for each new member.</summary>
    /// <param name="domain">The description, which <paramref name="decision"/> has as text.</param>
    /// <param name="decision">The signed description.</param>
    /// <param name="made">The new nodes and operators.</param>
    /// <param name="rules">The rules for new cores.</param>
    /// <param name="nextAuthority">The CA that the change introduces; null for none.</param>
    /// <exception cref="IOException">Something cannot be written, or <c>ca.key</c> is missing.</exception>
    public void Prepare(
        DomainDescription domain, SignedText decision, IReadOnlyCollection<INewMember> made, string rules,
        CertificateAuthority? nextAuthority = null)
    {
        PutAside();
        DomainFiles.MakeDirectory(Staged);
        if (nextAuthority is not null) AuthorityFiles.Write(Staged, nextAuthority);
        var authorityPem = File.ReadAllText(Path.Combine(path, "ca.pem"));
        using var authority = made.Count == 0 ? null : OpenAuthority(domain.Name);
        foreach (var member in made.Concat(made.OfType<NewNode>().Select(node => node.Warden).OfType<INewMember>()))
        {
            var home = Path.Combine(Staged, member.Folder, member.Id);
            using var certificate = authority!.Issue(
                member.CertificateKey, member.CertificateRole, member.Id, TimeProvider.System.GetUtcNow(),
                CertificateAuthority.DefaultDays);
            DomainFiles.WriteIdentity(home, certificate, member.ExportKeys());
            var copy = member is NewOperator ? TenantCopy.TextFor(domain, member.Id) : null;
            DomainFiles.WriteShared(home, copy ?? decision.ToString(), authorityPem);
            if (member.Host is { } host) File.WriteAllText(Path.Combine(home, HostFile), host);
            if (member.Settings is var (name, text))
            {
                DomainFiles.MakeDirectory(Path.Combine(home, "data"));
                File.WriteAllText(Path.Combine(home, name), text);
                if (member is NewNode) new DescriptionFiles(Path.Combine(home, "data")).KeepInstalled(domain);
            }

            (member as NewWarden)?.WriteTemplate(home, rules);
            if (member is NewWarden) NewWarden.AddReleases(home, path);
            if (member is NewNode { Node.Role: NodeRole.Edge }) ComponentKeys.Make(Path.Combine(home, ComponentKeys.FileName));
            if (member is NewNode { Node.Role: NodeRole.Core }) File.WriteAllText(Path.Combine(home, "rules.yaml"), rules);
        }

        File.WriteAllText(Path.Combine(Staged, DescriptionFile), decision.ToString()); // Last: with it the change is complete.
    }

    /// <summary>
    /// Puts a change aside that was prepared and not taken. Its keys are kept until the epoch ends, because a core may still have it.
    /// </summary>
    public void PutAside()
    {
        if (!Directory.Exists(Staged)) return;
        var number = 1;
        while (Directory.Exists(NameAside(number))) number++;
        Directory.Move(Staged, NameAside(number));
    }

    /// <summary>Advances the directory through consecutive descriptions. Other processes may do so at the same time.</summary>
    /// <remarks>Renewals are not written to the directories of nodes, which need the whole chain and fetch it themselves.</remarks>
    public void Follow(IReadOnlyList<ChainStep> steps)
    {
        using var exclusive = Lock();
        var epoch = DomainDescription.Load(Path.Combine(path, DescriptionFile)).Domain?.Epoch ?? 0;
        if (epoch < steps[0].Text.Epoch) return; // An earlier write failed. Skipping its change could lose prepared keys.
        if (Directory.Exists(Path.Combine(path, "clients"))) // The directory of a single key needs no chain.
            new KeptChain(path).Add(steps.Where(step => step.Domain.Epoch > epoch).Select(step => step.Text));
        foreach (var step in steps.Where(step => !step.IsRenewal && step.Domain.Epoch > epoch)) Install(step.Text);
        if (steps[^1] is not { IsRenewal: true } last || last.Domain.Epoch <= epoch) return;
        var clients = Path.Combine(path, "clients");
        Update(Directory.Exists(clients) ? Directory.EnumerateDirectories(clients) : [], last.Text);
    }

    /// <summary>Stores a later description in the directory of a tenant's key, if that can be written.</summary>
    public void FollowCopy(DomainDescription copy)
    {
        var file = Path.Combine(path, DescriptionFile);
        try
        {
            using var exclusive = Lock();
            if (DomainDescription.Load(file).Domain?.Epoch < copy.Epoch) AtomicFile.Write(file, DomainText.Of(copy));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The next command catches up again.
        }
    }

    /// <summary>Puts the prepared change in place, after the cores have taken it. May be repeated after a crash.</summary>
    /// <param name="decision">The description that the cores have now.</param>
    public void Install(SignedText decision)
    {
        var (domain, _) = DomainDescription.Parse(decision.Text);
        foreach (var node in domain!.Nodes.Where(node => node.Role == NodeRole.Retired))
        {
            PutAside("partners", node.Id, domain.Epoch);
            PutAside("nodes", node.Id, domain.Epoch);
            PutAside(Joined, node.Id, domain.Epoch);
        }

        foreach (var node in domain.Nodes.Where(node => node.Warden is null)) PutAside(NewWarden.FolderName, node.Id, domain.Epoch);
        var before = DomainDescription.Load(Path.Combine(path, DescriptionFile)).Domain?.AllOperators() ?? [];
        foreach (var id in before.Select(one => one.Id).Except(domain.AllOperators().Select(one => one.Id)))
            PutAside("clients", id, domain.Epoch);
        foreach (var made in MembersIn(PreparedFor(decision)).ToList())
        {
            var (folder, id) = (Path.GetFileName(Path.GetDirectoryName(made)!), Path.GetFileName(made));
            string[] outdated = folder is "clients" or NewWarden.FolderName ? [folder] : ["partners", "nodes", Joined]; // With old keys.
            foreach (var old in outdated) PutAside(old, id, domain.Epoch);
            DomainFiles.MakeDirectory(Path.Combine(path, folder));
            // The description with which it was prepared never took effect if the proposal was carried.
            if (File.Exists(Path.Combine(made, "node.yaml"))) new DescriptionFiles(Path.Combine(made, "data")).KeepInstalled(domain);
            Directory.Move(made, Path.Combine(path, folder, id));
        }

        // The CA comes first: once the description has advanced, nobody returns for the only copy of its key.
        var hasNewAuthority = false;
        foreach (var prepared in PreparedFor(decision)) hasNewAuthority |= AuthorityFiles.Install(prepared, path);
        Update(decision);
        if (hasNewAuthority) AuthorityFiles.Reissue(path, domain);
        foreach (var old in Directory.EnumerateDirectories(path, "next*").ToList()) Directory.Delete(old, recursive: true);
    }

    /// <summary>Writes a description to every copy in this directory.</summary>
    public void Update(SignedText decision) => Update(MembersIn([path]), decision);

    /// <summary>Reads the domain's certificate authority.</summary>
    /// <exception cref="IOException"><c>ca.key</c> is missing or does not match.</exception>
    public CertificateAuthority OpenAuthority(string domain) => AuthorityFiles.Open(path, domain);

    /// <summary>Issues the certificates of this directory's operators with the domain's newest CA.</summary>
    /// <exception cref="IOException">The directory has another CA.</exception>
    public void ReissueCertificates(DomainDescription domain)
    {
        OpenAuthority(domain.Name).Dispose();
        AuthorityFiles.Reissue(path, domain);
    }

    private void Update(IEnumerable<string> homes, SignedText decision)
    {
        foreach (var file in homes.Append(path).Select(home => Path.Combine(home, DescriptionFile)).Where(File.Exists))
        {
            if (new FileInfo(file).Directory is { Parent.Name: "clients", Name: var id } && file != Path.Combine(path, DescriptionFile)
                && DomainDescription.Parse(decision.Text).Domain is { } domain && TenantCopy.TextFor(domain, id) is { } copy)
            {
                AtomicFile.Write(file, copy);
                continue;
            }

            // A warden or a client may have advanced its own copy.
            if (!SignedText.TryParse(File.ReadAllText(file), out var own) || own.Epoch <= decision.Epoch) Replace(file, decision);
        }
    }

    private FileStream Lock()
    {
        var file = Path.Combine(path, ".lock");
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return new(file, FileMode.OpenOrCreate, FileAccess.Read, FileShare.None);
            }
            catch (IOException) when (attempt < LockAttempts && File.Exists(file))
            {
                Thread.Sleep(LockPauseMs);
            }
        }
    }

    private static void Replace(string file, SignedText decision) => AtomicFile.Write(file, decision.ToString());

    // By digest, because a proposal gains approvals after it was prepared, and may be carried over renewals.
    private IEnumerable<string> PreparedFor(SignedText decision) => Directory.EnumerateDirectories(path, "next*").Where(one =>
        DecisionIn(one) is { } prepared && CarriedProposal.OriginalOf(prepared).Digest == CarriedProposal.OriginalOf(decision).Digest);

    /// <summary>Returns the directories of all nodes and clients below some directories.</summary>
    private static IEnumerable<string> MembersIn(IEnumerable<string> homes) =>
        homes.SelectMany(home => Owners.Select(folder => Path.Combine(home, folder))).Where(Directory.Exists)
            .SelectMany(Directory.EnumerateDirectories);

    private static SignedText? DecisionIn(string prepared)
    {
        var file = Path.Combine(prepared, DescriptionFile);
        return File.Exists(file) && SignedText.TryParse(File.ReadAllText(file), out var decision) ? decision : null;
    }

    private string NameAside(int number) => string.Create(CultureInfo.InvariantCulture, $"{Staged}-{number}");

    private void PutAside(string folder, string id, uint epoch)
    {
        var old = Path.Combine(path, folder, id);
        if (!Directory.Exists(old)) return;
        var aside = Path.Combine(path, "replaced");
        DomainFiles.MakeDirectory(aside);
        var name = Path.Combine(aside, string.Create(CultureInfo.InvariantCulture, $"{id}-{epoch - 1}"));
        // The members of a node pin its key, so they go with it.
        foreach (var member in folder == "nodes" ? MemberList.Load(Path.Combine(old, MemberList.FileName), new())?.Members ?? [] : [])
        {
            var home = Path.Combine(path, "members", member.Id);
            if (Directory.Exists(home)) Directory.Move(home, $"{name}-member-{member.Id}");
        }

        var suffix = folder switch { "partners" => "-partner", Joined => "-joined", NewWarden.FolderName => "-warden", _ => "" };
        Directory.Move(old, name + suffix);
    }
}
