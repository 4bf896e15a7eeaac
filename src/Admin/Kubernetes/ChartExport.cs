using System.Net;
using System.Security.Cryptography;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Storage;

namespace Massif.Admin;

/// <summary>Writes the Helm chart's values, Secrets and ConfigMaps. Helm stores values, so they have no keys.</summary>
internal sealed class ChartExport(string directory, DomainDescription domain)
{
    private const int MaxObjectBytes = 1024 * 1024;
    private const string RulesName = "rules.yaml";

    private readonly Lines _values = new(), _secrets = new(), _configs = new();
    private readonly List<(string Id, string Sentence)> _unusualNeeds = [];

    public List<string> Warnings { get; } = [];

    /// <summary>Gets whether the public files go into the values, so that their ConfigMaps belong to the release.</summary>
    public bool Inlines { get; init; }

    /// <summary>Writes the files for the chosen nodes and consoles, or for all whose keys are here, and returns their IDs.</summary>
    public List<string> Write(string target, IReadOnlyList<string> chosen)
    {
        var consoles = domain.Operators.Where(one => one.Role == OperatorRole.Console).Select(one => one.Id);
        var here = domain.Members.Select(node => node.Id).Concat(consoles).Where(HasKey).ToList();
        if (here.Count == 0) throw Failure.Invalid($"{directory} has the keys of no node. See docs/operate/kubernetes.md#join-by-token");
        if (chosen.Except(here).FirstOrDefault() is { } unknown)
            throw Failure.Invalid($"--node: {directory} has no keys of \"{unknown}\" (allowed: {string.Join(", ", here)})");
        var ids = here.FindAll(id => chosen.Count == 0 || chosen.Contains(id));
        var nodes = domain.Members.Where(node => ids.Contains(node.Id)).ToList();
        _values.Add($"# Written by \"massif domain kubernetes\". Put your own values in a second file.");
        _values.Add($"domain: \"{domain.Name}\"\nfaults: {domain.Quorums.Faults}");
        if (nodes.Count < domain.Members.Count()) _values.Add($"networkPolicy: {{peers: []}} # Some nodes run elsewhere.");
        _values.Add($"nodes:");
        nodes.ForEach(AddNode);
        foreach (var id in ids.Intersect(consoles)) AddConsole(id);

        var cores = nodes.FindAll(node => node.Role == NodeRole.Core);
        Warn(chosen.Count == 0 ? domain.Members.Except(nodes) : [], "left out, because the keys are not in this directory");
        Warn(
            domain.Members.Where(node => node.Addresses.Any(address => AddressWarning.IsLoopback(address.Host))),
            "pods cannot reach loopback addresses. Create the domain with --address ID=ID.NAMESPACE.svc.cluster.local");
        Warn(cores.Count > domain.Quorums.Faults ? cores : [], "one cluster with more than f cores is one point of compromise");
        Warn(cores.Where(core => ClusterCheck.ClusterOf(core) is null), "no cluster is declared (--cluster), so massif check ignores it");
        foreach (var same in _unusualNeeds.GroupBy(need => need.Sentence, need => need.Id))
            Warnings.Add($"{string.Join(", ", same)}: {same.Key}.");
        OwnerOnly.CreateDirectory(target);
        AtomicFile.Write(Path.Combine(target, "secrets.yaml"), _secrets.ToString(), isPrivate: true);
        if (!Inlines) AtomicFile.Write(Path.Combine(target, "configmaps.yaml"), _configs.ToString());
        AtomicFile.Write(Path.Combine(target, "values.yaml"), _values.ToString());
        return ids;
    }

    // Any other file may be a token or a key.
    private static bool IsPublic(string name) =>
        name is "node.yaml" or "console.yaml" or "domain.yaml" or RulesName or "ca.pem" or "cert.pem";

    private static bool IsTooLarge(List<(string Name, byte[] Bytes)> files) => files.Sum(file => file.Bytes.Length) > MaxObjectBytes;

    private static byte[] Packed(byte[] rules) => Encoding.UTF8.GetBytes(PackedText.Compress(Encoding.UTF8.GetString(rules)));

    private string HomeOf(string id) => Path.GetFullPath(Path.Combine(directory, domain.Find(id) is null ? "clients" : "nodes", id));

    private bool HasKey(string id) => File.Exists(Path.Combine(HomeOf(id), "key.pem"));

    private void Warn(IEnumerable<DomainNode> nodes, string text)
    {
        if (string.Join(", ", nodes) is [_, ..] names) Warnings.Add($"{names}: {text}.");
    }

    private void AddNode(DomainNode node)
    {
        var file = Path.Combine(HomeOf(node.Id), "node.yaml");
        if (node.Warden is not null || File.Exists(PairOptions.Beside(file)) || File.Exists($"{HomeOf(node.Id)}/{MemberList.FileName}"))
            throw Failure.Invalid($"{node} has a warden, a partner or members, which the chart does not run. Choose others with --node.");
        var (loaded, errors) = NodeConfig.Load(file, EdgeOptions.Read);
        using var config = loaded ?? throw Failure.Of(errors);
        var options = config.Options;
        var inputs = options.Edge?.Listens ?? options.Mqtt?.Listens ?? [];
        var ports = inputs.Where(input => !IPAddress.IsLoopback(input.Address.Address)).ToList();
        if (options.BusListen is { } bus) ports.Add(new("bus", IsUdp: false, bus));
        if (options.Core is { } core) ports.Add(new("api", IsUdp: false, core.ApiListen));
        if (options.Edge is not null && ports.Count == 0) Warn([node], "its inputs listen on loopback, which other pods cannot reach");
        var addAgents = YamlDocument.Load(file, new())?.Map("edge", required: false)?.Has("agents") is false
            && inputs.All(input => input.Address.Port != PodSettings.AgentPort);
        if (addAgents) ports.Add(new("agents", IsUdp: false, new(IPAddress.Any, PodSettings.AgentPort)));
        var settings = PodSettings.OfNode(file, ports.ConvertAll(port => port.Address), addAgents);
        Add(node.Id, YamlMap.Word(node.Role), ports, options.DataDirectory, settings);
        AddNeeds(node.Id, YamlMap.Word(node.Role), PodNeeds.OfNode(options, options.ArchiveIn(domain), settings));
    }

    private void AddConsole(string id)
    {
        var (file, errors) = (Path.Combine(HomeOf(id), "console.yaml"), new ConfigErrors());
        var map = YamlDocument.Load(file, errors) ?? throw Failure.Of(errors.Items);
        var (listen, data) = (map.Listen("listen"), Path.GetFullPath(map.Text("data", "data"), HomeOf(id)));
        errors.ThrowIfAny();
        var settings = PodSettings.OfConsole(file, listen);
        Add(id, "console", [new("https", IsUdp: false, listen)], data, settings);
        AddNeeds(id, "console", PodNeeds.OfConsole(settings));
    }

    private void AddNeeds(string id, string role, PodNeeds needs)
    {
        _values.Add($"    needs: {needs.ToYaml()}");
        _unusualNeeds.AddRange(needs.ListUnusual(role).Select(sentence => (id, sentence)));
    }

    private void Add(string id, string role, List<ListenAddress> ports, string data, string settings)
    {
        if (Directory.Exists(data) && Directory.EnumerateDirectories(data).Any())
            Warnings.Add($"{id}: {data} is not copied. Never run {id} here and in the cluster at once.");
        var files = Directory.GetFiles(HomeOf(id), "*", new EnumerationOptions { RecurseSubdirectories = true })
            .Where(file => !file.StartsWith($"{data.TrimEnd('/')}/", StringComparison.Ordinal) && Path.GetFileName(file) != "ca.key")
            .Order(StringComparer.Ordinal).Select(file => Read(file, Path.GetRelativePath(HomeOf(id), file))).ToList();
        if (IsTooLarge(files)) files = files.ConvertAll(file => file.Name == RulesName ? (file.Name, Packed(file.Bytes)) : file);
        if (IsTooLarge(files)) throw Failure.Invalid($"The files of {id} exceed Kubernetes' 1 MiB.");
        _configs.Add($"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: \"{id}\"}}\ndata:");
        _secrets.Add($"---\napiVersion: v1\nkind: Secret\nmetadata: {{name: \"{id}\"}}\ndata:");
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var (name, bytes) in files)
        {
            if (IsPublic(name)) _configs.Add($"  {name}: {YamlText.Quoted(Encoding.UTF8.GetString(bytes))}");
            else _secrets.Add($"  \"{name.Replace("/", "__", StringComparison.Ordinal)}\": \"{Convert.ToBase64String(bytes)}\"");
            if (name != "domain.yaml") hash.AppendData(bytes); // A new epoch needs no restart.
        }

        var secrets = files.Select(file => file.Name).Where(name => !IsPublic(name)).Select(YamlText.Quoted);
        var items = ports.Select(port => FormattableString.Invariant(
            $"{{port: {port.Address.Port}{(port.IsUdp ? ", protocol: UDP" : "")}{(port.Name == "bus" ? ", bus: true" : "")}}}"));
        _values.Add($"  \"{id}\":\n    role: {role}\n    ports: [{string.Join(", ", items.Distinct())}]");
        _values.Add($"    secretFiles: [{string.Join(", ", secrets)}]");
        _values.Add($"    checksum: \"{Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 8)}\"");
        if (Inlines)
        {
            _values.Add($"    files:");
            foreach (var (name, bytes) in files.Where(file => IsPublic(file.Name)))
                _values.Add($"      {name}: {YamlText.Quoted(Encoding.UTF8.GetString(bytes))}");
        }

        (string Name, byte[] Bytes) Read(string file, string name) =>
            (name != RulesName && new FileInfo(file).Length > MaxObjectBytes)
            || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_' or '/')
                ? throw Failure.Invalid($"{file}: Kubernetes allows up to 1 MiB, and names of letters, digits, '.', '-' and '_'.")
                : (name, name is "node.yaml" or "console.yaml" ? Encoding.UTF8.GetBytes(settings) : File.ReadAllBytes(file));
    }
}
