using System.CommandLine;
using System.CommandLine.Parsing;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Admin;
using Massif.Archive.Sql;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary>The common options of commands that query a domain: the domain description and the operator's certificate.</summary>
internal static class OperatorAccess
{
    /// <summary>The help of <see cref="TimeoutOption"/>.</summary>
    public const string TimeoutHelp =
        "Seconds to wait for each replica, or a duration such as 1m. Default: 2, extended to 10 while more than f replicas have not " +
        "responded.";

    private const int TimeoutSecondsMax = 3600;

    // What an upgrade may need. The cores reject it while agreed time is ahead, and wardens start only allowed releases.
    private static readonly string[] BelowFloor =
    [
        "status", "domain show", "domain upgrade", "domain recover", "domain backup", "domain restore", "domain reset-time", "proposal",
        "release",
    ];

    /// <summary>Makes the option <c>--domain</c>.</summary>
    public static Option<string> DomainOption() => DomainLocation.CreateOption();

    /// <summary>Makes the option <c>--timeout</c>.</summary>
    public static Option<int?> TimeoutOption() => new("--timeout")
    {
        Description = TimeoutHelp,
        HelpName = "N",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            var seconds = int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number)
                ? number
                : UserTime.ParseDuration(text)?.TotalSeconds;
            if (seconds is >= 1 and <= TimeoutSecondsMax) return (int)Math.Ceiling(seconds.Value);
            result.AddError($"--timeout is {text}; allowed: 1 to {TimeoutSecondsMax}.");
            return null;
        },
    };

    /// <summary>
    /// Reads the domain description, the CA and the operator's certificate. Prints all mistakes and returns false on failure.
    /// </summary>
    private static bool TryOpen(string directory, ParseResult parse, [NotNullWhen(true)] out ClientOptions? options)
    {
        options = null;
        var home = Path.Combine(directory, "clients", "operator");
        if (!Directory.Exists(home)) home = directory;
        var (domain, found) = DomainDescription.Load(Path.Combine(directory, "domain.yaml"));
        var errors = new List<ConfigError>(found);
        var key = KeyCredential.Resolve(Path.Combine(home, "key.pem"));
        if (KeyCredential.IsLocked(key))
        {
            Report.Errors([new(key, 0, "", KeyCredential.Explain(key))], parse);
            return false;
        }

        var certificate = Read(Path.Combine(home, "cert.pem"), file => X509Certificate2.CreateFromPemFile(file, key), errors);
        if (certificate is not null && domain is not null) certificate = RenewIfUnattended(domain, certificate, key);
        if (certificate is not null && certificate.NotAfter < DateTime.Now)
        {
            var expired = $"expired on {certificate.NotAfter:yyyy-MM-dd}; create a new one with: massif renew";
            errors.Add(new(Path.Combine(home, "cert.pem"), 0, "", expired));
        }

        if (Report.Errors(errors, parse) is not null || domain is null || certificate is null)
        {
            var source = DomainLocation.SourceOf(directory, parse);
            parse.InvocationConfiguration.Error.WriteLine(
                $"{source} must name the directory that massif init created, or a copy of its clients/operator.");
            return false;
        }

        if (OperatorCertificate.Warning(IdIn(certificate), certificate, TimeProvider.System.GetUtcNow()) is { } warning)
            parse.InvocationConfiguration.Error.WriteLine($"WARNING: {warning}");
        var (id, slow) = (IdIn(certificate), 0);
        var isOfLedger = parse.CommandResult.Command.Parents.Any(parent => parent.Name == "ledger");
        if (!isOfLedger && domain.AllOperators().Any(one => one.Id == id && one.Role == OperatorRole.Holder))
            parse.InvocationConfiguration.Error.WriteLine($"WARNING: {id} is a holder, so the cores answer only its ledger requests.");
        var files = new DomainDirectory(directory);
        var tenant = TenantOption.Choose(parse, domain.AllOperators().FirstOrDefault(one => one.Id == id)?.Tenant);
        options = ClientOptions.For(domain, certificate, tenant) with
        {
            Follower = new(domain, certificate) { Remember = files.Follow, RememberCopy = files.FollowCopy },
            IsRestricted = domain.AllOperators().Any(one => one.Id == id && one.Channels.Count > 0),
            MergeSql = SqlMerge.RunAsync,
            OnSlow = note =>
            {
                if (Interlocked.Exchange(ref slow, 1) == 0) parse.InvocationConfiguration.Error.WriteLine(PrefixOf(domain, parse) + note);
            },
        };
        return true;
    }

    /// <summary>Connects to the cores of <c>--domain</c>, with the limit of <c>--timeout</c> if the command has that option.</summary>
    /// <remarks>It catches up only with wardens, whose retired keys must not count, for unknown tenants, and below the floor.</remarks>
    public static async Task<VotingClient> ConnectAsync(ParseResult parse, CancellationToken cancel)
    {
        if (!TryOpen(DomainLocation.Of(parse), parse, out var options)) throw Failure.Invalid();
        return new(await PrepareAsync(parse, DomainLocation.Of(parse), options, cancel));
    }

    /// <summary>Does the same for each <c>--domain</c>. It fails if two have one name.</summary>
    public static async Task<ConnectedDomains> ConnectAllAsync(ParseResult parse, CancellationToken cancel)
    {
        var opened = DomainLocation.AllOf(parse)
            .Select(path => (Path: path, Options: TryOpen(path, parse, out var options) ? options : throw Failure.Invalid())).ToList();
        RequireDistinct(opened.Select(one => (one.Path, one.Options.Follower!.Current)));
        NoteTenants(opened.ConvertAll(one => one.Options), parse);
        var all = await Task.WhenAll(opened.Select(one => PrepareOneAsync(one.Path, one.Options)));
        return new([.. all.Select(options => new NamedDomain(options.Follower!.Current.Name, new(options)))]);

        async Task<ClientOptions> PrepareOneAsync(string path, ClientOptions options)
        {
            try
            {
                return await PrepareAsync(parse, path, options, cancel);
            }
            catch (OperationException failure) when (opened.Count > 1)
            {
                var prefix = PrefixOf(options.Follower!.Current, parse);
                throw new OperationException(failure.Kind, [.. failure.Lines.Select(line => prefix + line)]);
            }
        }
    }

    /// <summary>Opens each <c>--domain</c> without asking the cores. It fails if two have one name.</summary>
    public static IReadOnlyList<DomainSession> OpenSessions(ParseResult parse)
    {
        var sessions = DomainLocation.AllOf(parse).Select(path => OpenSession(parse, path) ?? throw Failure.Invalid()).ToList();
        RequireDistinct(sessions.Select(session => (session.Home, session.Domain)));
        NoteTenants(sessions.ConvertAll(session => session.Client), parse);
        return sessions;
    }

    private static void RequireDistinct(IEnumerable<(string, DomainDescription)> domains)
    {
        if (DomainSet.FindConflict(domains) is { } conflict) throw Failure.Invalid(conflict);
    }

    // A key can belong to a tenant, so the command line does not show this.
    private static void NoteTenants(List<ClientOptions> domains, ParseResult parse)
    {
        if (domains.TrueForAll(one => one.Tenant == domains[0].Tenant)) return;
        var tenants = string.Join(", ", domains.Select(one => $"{one.Tenant} in {one.Domain}"));
        parse.InvocationConfiguration.Error.WriteLine($"Note: your keys are for different tenants: {tenants}.");
    }

    private static string PrefixOf(DomainDescription domain, ParseResult parse) =>
        DomainLocation.AllOf(parse).Count > 1 ? $"Domain {domain.Name}: " : "";

    private static async Task<ClientOptions> PrepareAsync(ParseResult parse, string path, ClientOptions options, CancellationToken cancel)
    {
        if (options.Follower?.Current is { } domain
            && (domain.HasWardens || domain.FindTenant(options.Tenant) is null || TenantOption.IsAll(parse)
                || (domain.FeatureLevel < FeatureLevels.Floor && !RunsBelowFloor(parse))))
        {
            using var session = new DomainSession(new CommandTerminal(parse), path, options, domain);
            await CatchUpAsync(parse, session, cancel);
            options = session.Client;
        }

        var timeout = parse.CommandResult.Command.Options.OfType<Option<int?>>().FirstOrDefault(option => option.Name == "--timeout");
        if (timeout is null || parse.GetValue(timeout) is not { } seconds) return options;
        var limit = TimeSpan.FromSeconds(seconds);
        return options with { Timeout = limit, LongestTimeout = limit, SearchWaitsForAll = true };
    }

    /// <summary>Opens a directory and updates it to the domain's current epoch. If it is invalid, that fails with the given kind.</summary>
    public static async Task<DomainSession> OpenSessionAsync(
        ParseResult parse, string path, FailureKind kind, CancellationToken cancel)
    {
        var session = OpenSession(parse, path) ?? throw new OperationException(kind);
        await CatchUpAsync(parse, session, cancel);
        return session;
    }

    /// <summary>Follows the domain to its current epoch. Fails if it is below the floor, unless an upgrade may need the command.</summary>
    public static async Task CatchUpAsync(ParseResult parse, DomainSession session, CancellationToken cancel)
    {
        await session.CatchUpAsync(cancel);
        if (session.FloorError is { } error && !RunsBelowFloor(parse)) throw Failure.NotDone(error);
        session.WarnIfOverdue();
        TenantChange.Find(session, session.Client.Tenant);
    }

    /// <summary>The same, for <c>--domain</c>.</summary>
    public static Task<DomainSession> OpenSessionAsync(ParseResult parse, CancellationToken cancel) =>
        OpenSessionAsync(parse, DomainLocation.Of(parse), FailureKind.Invalid, cancel);

    /// <summary>Opens a directory without asking the cores. Returns null after printing errors.</summary>
    public static DomainSession? OpenSession(ParseResult parse, string path)
    {
        if (!TryOpen(path, parse, out var options)) return null;
        var (domain, _) = DomainDescription.Load(Path.Combine(path, "domain.yaml"));
        var isDryRun = Confirmation.IsSet(parse, Confirmation.DryRun);
        return new(new CommandTerminal(parse), path, options, domain!)
        {
            IsDryRun = isDryRun,
            IsReadOnly = isDryRun,
            UsesSharedRules = SharedRulesOption.IsSet(parse),
        };
    }

    private static bool RunsBelowFloor(ParseResult parse)
    {
        var path = PathOf(parse.CommandResult);
        return BelowFloor.Any(start => path.StartsWith($"{start} ", StringComparison.Ordinal));

        static string PathOf(CommandResult own) => own.Parent is CommandResult parent ? $"{PathOf(parent)}{own.Command.Name} " : "";
    }

    private static X509Certificate2 RenewIfUnattended(DomainDescription domain, X509Certificate2 issued, string keyFile)
    {
        if (!OperatorKeys.TryReadSignatureKey(File.ReadAllText(keyFile), out var key)) return issued;
        using (key) return ServiceCertificate.Renew(domain, issued, key, TimeProvider.System.GetUtcNow()) ?? issued;
    }

    /// <summary>Returns the ID of the operator whose certificate it is.</summary>
    public static string IdIn(X509Certificate2 certificate) => DomainTrust.NameOf(certificate)?.Split('/')[^1] ?? "operator";

    private static X509Certificate2? Read(string file, Func<string, X509Certificate2> read, List<ConfigError> errors)
    {
        try
        {
            if (File.Exists(file)) return read(file);
            errors.Add(new(file, 0, "", "does not exist"));
            return null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            errors.Add(new(file, 0, "", $"cannot be read: {exception.Message.TrimEnd('.')}"));
            return null;
        }
    }
}
