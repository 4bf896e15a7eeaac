using System.Security.Cryptography;
using System.Text;
using Massif.Admin;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>All kinds of configuration, as a directory and a domain have them.</summary>
internal sealed class ConfigSet
{
    private string _root = "";

    public ConfigSet()
    {
        (Dashboards, Lists, Tables, Assets, Parsers) = (new(this), new(this), new(this), new(this), new(this));
        (Fleet, Rules, Tuning, Policy, Outputs) = (new(this), new(this), new(this), new(this), new(this));
        Kinds =
        [
            Dashboards, new SearchConfig(this), Lists, Tables, Assets, Parsers, Fleet, new CommandPolicyConfig(this), Rules,
            Tuning, Policy, Outputs, new ReportConfig(this), new UserConfig(this), new GroupConfig(this),
        ];
    }

    /// <summary>Gets why the other kinds of decision have no file.</summary>
    public static IReadOnlyDictionary<string, string> LeftOut { get; } = new Dictionary<string, string>
    {
        [DecisionKind.Domain] = "Nodes and keys belong to one domain, and change in epochs: massif domain.",
        [DecisionKind.Diversity] = "The pool of images names the domain's cores: massif diversity.",
        [DecisionKind.Retention] = "How long evidence is kept falls under the approval of the domain: massif evidence.",
        [DecisionKind.SharedRules] = "They belong to no tenant, and a directory describes one: massif rules --shared.",
        [DecisionKind.Signing] = "It deals a secret key.",
        [DecisionKind.Tokens] = "A token is a secret of one domain.",
        [DecisionKind.Topics] = "The broker's clients have secrets of one domain: massif topic apply.",
        [DecisionKind.Membership] = "A sign-in causes it.",
        [DecisionKind.Scans] = "Scanners supply the data.",
        [DecisionKind.Contexts] = "It responds to an attack.",
        [DecisionKind.Incidents] = "It is work on a case.",
        [DecisionKind.Evidence] = "It is work on a case.",
        [DecisionKind.Holds] = "A hold must not end because a file is missing.",
        [DecisionKind.Erasure] = "It happens once, and names personal data.",
        [DecisionKind.Ledger] = "It erases entries once, or bounds what signers may store.",
        [DecisionKind.Import] = "It happens once.",
        [DecisionKind.WriteOff] = "It happens once.",
        [DecisionKind.Renewal] = "It happens once.",
    };

    /// <summary>Gets the kinds, each after those that it can refer to.</summary>
    public IReadOnlyList<ConfigKind> Kinds { get; }

    public DashboardConfig Dashboards { get; }

    public ListConfig Lists { get; }

    public TableConfig Tables { get; }

    public AssetConfig Assets { get; }

    public ParserConfig Parsers { get; }

    public FleetConfig Fleet { get; }

    public RuleConfig Rules { get; }

    public TuningConfig Tuning { get; }

    public PolicyConfig Policy { get; }

    public OutputConfig Outputs { get; }

    public ConfigSettings Settings { get; } = new();

    public ConfigErrors Errors { get; } = new();

    public List<string> Warnings { get; } = [];

    /// <summary>Gets the domain; null before it is loaded.</summary>
    public DomainSession? Session { get; private set; }

    /// <summary>Gets or sets the further domains that the same directory describes.</summary>
    public IReadOnlyList<DomainSession> OtherDomains { get; set; } = [];

    /// <summary>Gets the path of the settings.</summary>
    public string SettingsFile => Path.Combine(_root, ConfigSettings.Name);

    private IEnumerable<string> Names => Kinds.Select(kind => kind.Path.TrimEnd('/')).Append(ConfigSettings.Name);

    /// <summary>Reads a directory. What is wrong with its files is in <see cref="Errors"/>.</summary>
    /// <param name="root">The directory.</param>
    /// <param name="begin">Starts work that goes on while the files are read.</param>
    public static ConfigSet Read(string root, Action<ConfigSet>? begin = null)
    {
        var set = new ConfigSet { _root = root };
        if (!Directory.Exists(root)) throw Failure.Invalid($"{root} is not a directory.");
        set.CheckNames();
        if (set.Errors.None && !set.FilesIn(root).Any(ConfigFolder.IsContent))
            throw Failure.Invalid($"{root} has no configuration. To begin with that of your domain, run: massif config export DIR");
        begin?.Invoke(set);
        if (File.Exists(set.SettingsFile)) set.Settings.Read(set.SettingsFile, set.Errors);
        foreach (var kind in set.Kinds)
        {
            var source = Path.Combine(root, kind.Path.TrimEnd('/'));
            if (!Path.Exists(source)) continue;
            if (kind.Path.EndsWith('/') && !Directory.Exists(source)) set.Errors.Add(source, 0, "", "must be a folder");
            foreach (var empty in Directory.Exists(source) ? ConfigFolder.FindEmpty(source, withSubfolders: kind != set.Fleet) : [])
                set.Errors.Add(empty, 0, "", "is empty, like a submodule that is not checked out; if that is meant, add a file .gitkeep");
            kind.Read(kind.Source = source);
        }

        return set;
    }

    /// <summary>Returns the files of a directory that belong to the configuration.</summary>
    public IEnumerable<string> FilesIn(string root) => Names.Select(name => Path.Combine(root, name))
        .SelectMany(path => File.Exists(path) ? [path] : ConfigFolder.All(path)).Order(StringComparer.Ordinal);

    /// <summary>Returns the SHA-256 of what <c>sha256sum</c> prints for those files, in a checkout with line feeds.</summary>
    public string ComputeHash()
    {
        var lines = FilesIn(_root).Select(file => $"{HashOf(Read(file))}  {Path.GetRelativePath(_root, file)}\n");
        return HashOf(Encoding.UTF8.GetBytes(string.Concat(lines)));

        static byte[] Read(string file) =>
            Encoding.Latin1.GetBytes(Encoding.Latin1.GetString(File.ReadAllBytes(file)).Replace("\r\n", "\n", StringComparison.Ordinal));

        static string HashOf(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));
    }

    /// <summary>Reads some kinds from a domain; by default all.</summary>
    public Task LoadAsync(DomainSession session, CancellationToken cancel, params IReadOnlyList<ConfigKind> only)
    {
        Session = session;
        if (session.WhyRestricted("this part of the configuration") is { } reason) throw Failure.NotDone(reason);
        if (Settings.Tenant is { } tenant && tenant != session.Tenant)
        {
            throw Failure.Invalid($"{SettingsFile}: this directory describes the tenant {tenant}, not {session.Tenant}. "
                + "Check --tenant, or delete the key tenant to use the directory for any.");
        }

        _ = session.Cores; // The first use creates it.
        return Task.WhenAll((only.Count > 0 ? only : Kinds).Select(kind => kind.LoadAsync(cancel)));
    }

    public void Check()
    {
        foreach (var kind in Kinds) kind.Check();
        Fleet.CheckTables();
    }

    /// <summary>Returns what a command that applies the file of one kind has to change. It may refer to some other kinds.</summary>
    public async Task<ConfigChange?> PlanAsync(
        DomainSession session, FileKind kind, string file, CancellationToken cancel, params IReadOnlyList<ConfigKind> others)
    {
        kind.Read(kind.Source = file);
        Errors.ThrowIfAny();
        await LoadAsync(session, cancel, [kind, .. others]);
        kind.Check();
        Errors.ThrowIfAny();
        var change = await kind.PlanAsync(cancel).SingleOrDefaultAsync(cancel);
        Errors.ThrowIfAny();
        return change;
    }

    // A repository has other files too, but a misspelled one would go unnoticed.
    private void CheckNames()
    {
        foreach (var entry in Directory.EnumerateFileSystemEntries(_root))
        {
            var name = Path.GetFileName(entry);
            if (name.StartsWith('.') || Names.Contains(name) || !ConfigFolder.IsContent(name)) continue;
            var stem = Path.GetFileNameWithoutExtension(name).ToLowerInvariant();
            if (Path.GetExtension(name) is not ("" or ".yaml" or ".yml") || (File.Exists(entry) && !Path.HasExtension(name))) continue;
            var meant = Names.FirstOrDefault(known => Path.GetFileNameWithoutExtension(known) is var own
                && (own == stem || own == $"{stem}s" || own == $"{stem}es"));
            meant ??= Path.HasExtension(name) ? Spelling.Closest(name, Names) : null;
            if (meant is not null && (Path.HasExtension(name) || !Path.HasExtension(meant)))
                Errors.Add(new(entry, 0, "", "is no part of a configuration") { Suggestion = meant });
        }
    }
}
