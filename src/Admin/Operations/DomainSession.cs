using System.Security.Cryptography.X509Certificates;
using Massif.Client;
using Massif.Domain;
using Massif.Provisioning;
using NSec.Cryptography;

namespace Massif.Admin;

/// <summary>An operator's access to a running domain: its present description, the directory, the keys.</summary>
internal sealed class DomainSession : OperationContext, IDisposable
{
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromHours(1);

    private readonly HashSet<string> _changes = [];
    private readonly List<VotingClient> _clients = [];
    private readonly ITerminal _terminal;
    private readonly string _path;
    private ClientOptions _options;
    private DomainDescription _domain;
    private DomainDescription? _shown;
    private VotingClient? _cores;
    private Key? _key;
    private X509Certificate2? _ownCertificate;
    private DateTimeOffset? _signedAt;

    /// <summary>Opens a session without asking the cores.</summary>
    public DomainSession(ITerminal terminal, string path, ClientOptions options, DomainDescription domain) =>
        (_terminal, _path, _options, _domain, Directory) = (terminal, path, OptionsFor(domain, options), domain, new(path));

    /// <summary>Gets the description. For a tenant's key it has no other tenant, even if the directory has the whole one.</summary>
    public override DomainDescription Domain =>
        _shown ??= TenantCopy.TenantOf(_domain, _options.Certificate) is { } own ? TenantCopy.Of(_domain, own) : _domain;

    /// <summary>Gets a client for the current cores. It stays usable after a change of epoch, until <see cref="Disconnect"/>.</summary>
    public override VotingClient Cores
    {
        get
        {
            if (_cores is null) _clients.Add(_cores = Connect());
            return _cores;
        }
    }

    public override bool IsRestricted => _options.IsRestricted;

    /// <summary>Gets the present cores, and the certificate to ask them.</summary>
    public ClientOptions Client => _options;

    /// <summary>Gets the path of the directory.</summary>
    public string Home => _path;

    /// <summary>Gets the path of the description in the directory.</summary>
    public string DescriptionFile => Path.Combine(_path, "domain.yaml");

    /// <summary>Gets the directory of the domain.</summary>
    public DomainDirectory Directory { get; }

    /// <summary>Gets or sets whether new epochs are followed only in memory, without updating the directory.</summary>
    public bool IsReadOnly { get; set; }

    /// <summary>Gets or sets the decided rules as this command read them. Its decision fails if they have changed since.</summary>
    public string? RulesRead { get; set; }

    /// <summary>Gets or sets the rules of the tenant as they were read last; null in the default tenant.</summary>
    public TenantRuleFiles? TenantRules { get; set; }

    /// <summary>Gets or sets where decisions that need approval are collected; null if the first one ends the operation.</summary>
    public List<SignedText>? Proposals { get; set; }

    /// <summary>Gets whether the domain has moved on to a feature level that this program does not support.</summary>
    public bool IsUnsupported { get; private set; }

    /// <summary>Gets the remedy if the known description is below the floor; otherwise null. Catch up before relying on it.</summary>
    public string? FloorError => IsUnsupported ? null : FeatureLevels.FloorError(_domain.FeatureLevel);

    protected override string StatusAdvice => "See: massif status";

    private string KeyFile => KeyCredential.Resolve(
        Path.Combine(_path, "clients", "operator", "key.pem") is var file && File.Exists(file) ? file : Path.Combine(_path, "key.pem"));

    /// <summary>Continues in another tenant. A tenant's key stays in its own.</summary>
    public void Enter(string tenant)
    {
        if (tenant == _options.Tenant) return;
        if (Domain.CopyFor is { } own) throw Failure.NotDone($"This key belongs to the tenant {own}, and can use no other.");
        if (Domain.FindTenant(tenant) is null) throw Failure.NotDone($"The domain has no tenant {tenant}.");
        (_options, _cores) = (_options with { Tenant = tenant }, null);
    }

    /// <summary>Makes a client for the present cores.</summary>
    public VotingClient Connect() => new(_options);

    /// <summary>Opens a second session, which reads and decides in another tenant.</summary>
    public DomainSession In(string tenant) =>
        new(_terminal, _path, _options with { Tenant = tenant }, _domain) { IsDryRun = IsDryRun, IsReadOnly = IsReadOnly };

    /// <summary>Returns the operator's key for signatures, which the session owns, and its id in the domain.</summary>
    public (string Id, Key Key) ReadKey()
    {
        var key = _key ??= FindKey() ?? throw Failure.Invalid($"{KeyFile} has no Ed25519 key, so it gives read-only access.");
        return Domain.AllOperators().FirstOrDefault(known => known.Key.Equals(key.PublicKey)) is { } one
            ? (one.Id, key)
            : throw Failure.Invalid($"The domain has no operator with the key in {KeyFile}.");
    }

    /// <summary>Returns this operator; null if the directory has no signing key of the domain.</summary>
    public DomainOperator? FindOperator() =>
        (_key ??= FindKey()) is { } key ? Domain.AllOperators().FirstOrDefault(one => one.Key.Equals(key.PublicKey)) : null;

    /// <summary>Returns whether a decision of this kind needs more signatures than that of one operator.</summary>
    public bool NeedsApproval(string kind, string id) =>
        Domain.Approvals.Missing(kind, Domain.AllOperators().Where(one => one.Id == id)) is not null;

    /// <summary>Reads the key for signatures; null if there is none.</summary>
    public Key? FindKey() => OperatorKeys.TryReadSignatureKey(File.ReadAllText(KeyFile), out var key) ? key : null;

    /// <summary>Follows the domain to its newest description that f + 1 cores have, and updates the copies in the directory.</summary>
    /// <returns>Whether there was a newer one.</returns>
    public async Task<bool> CatchUpAsync(CancellationToken cancel)
    {
        for (var moved = false; ; moved = true)
        {
            var pages = await ChainClient.FetchAsync(_domain, _options, cancel);
            // The CA may have been replaced since this description.
            if (pages.Count <= Domain.Quorums.Faults && WithOwnCertificate() is { } own)
                pages = await ChainClient.FetchAsync(_domain, own, cancel);
            if (DescriptionChain.Follow(_domain, pages) is [_, ..] steps)
            {
                Take(steps);
                continue;
            }

            if (pages.Count <= Domain.Quorums.Faults && await FetchCopyAsync(cancel) is { } copy)
            {
                if (!IsReadOnly) Directory.FollowCopy(copy);
                MoveTo(copy, signedAt: null);
                continue;
            }

            var errors = pages.Select(page => page.After(Domain.Epoch)).OfType<SignedText>()
                .Select(next => NextDomain.LevelError(_domain, next)).OfType<string>().ToList();
            if (IsUnsupported || errors.Count <= Domain.Quorums.Faults) return moved;
            IsUnsupported = true;
            Say($"The domain has been upgraded: {errors[0]}.");
            return moved;
        }
    }

    /// <summary>Goes on to the next epoch with a description that the cores have.</summary>
    public void Take(SignedText decision) => Take([DescriptionChain.Read(Domain, decision)!]);

    /// <summary>Returns whether this session has seen an administrator's change take effect.</summary>
    public bool HasTaken(SignedText change) => _changes.Contains(change.Digest.ToString());

    /// <summary>Warns if no core has been renewed for a whole period. Retired cores could be posing as the domain.</summary>
    public void WarnIfOverdue()
    {
        if (!Domain.HasWardens || RenewalSchedule.Of(Domain) is not { Settings.Every: var period }) return;
        var time = _signedAt ?? (SignedText.TryParse(File.ReadAllText(DescriptionFile), out var signed) ? signed.Time : null);
        if (TimeProvider.System.GetUtcNow() - time > period + ClockTolerance)
        {
            Say(FormattableString.Invariant($"WARNING: no renewal is known since {time:u}. Either renewals have stopped, or this ")
                + "client does not reach the current cores. See docs/operate/membership.md");
        }
    }

    /// <inheritdoc cref="ITerminal.Say"/>
    public void Say(string line) => _terminal.Say(line);

    /// <inheritdoc cref="ITerminal.Show"/>
    public void Show(string line) => _terminal.Show(line);

    /// <summary>Fails unless the user has agreed in advance, or does so now.</summary>
    public void Confirm(bool hasAgreed = false)
    {
        StopIfDryRun();
        if (!hasAgreed && !_terminal.Confirm()) throw Failure.NotDone();
    }

    /// <summary>Closes the clients that <see cref="Cores"/> has returned, one for each epoch.</summary>
    public void Disconnect()
    {
        _clients.ForEach(client => client.Dispose());
        _clients.Clear();
        _cores = null;
    }

    public void Dispose()
    {
        Disconnect();
        _key?.Dispose();
    }

    public override Task RecordAsync(string tenant, string kind, string text, DateTimeOffset signedFrom, CancellationToken cancel) =>
        SavedRevocations.MayRevoke(kind, text) ? new SavedRevocations(this).AddAsync(tenant, text, signedFrom, cancel) : Task.CompletedTask;

    protected override string DescribeRestriction(string what) => $"An operator who is restricted to channels cannot read {what}.";

    protected override (string Id, Key Key) SignerOf(string kind) => ReadKey();

    protected override bool TryCollectProposal(string kind, string text)
    {
        if (Proposals is null || ProposalOf(kind, text) is not { } proposal) return false;
        Proposals.Add(proposal);
        return true;
    }

    protected override void ProposeIfRequired(string kind, string text)
    {
        if (ProposalOf(kind, text) is { } proposal) throw ProposalFile.Create(this, proposal);
    }

    private SignedText? ProposalOf(string kind, string text)
    {
        var (id, key) = ReadKey();
        return NeedsApproval(kind, id) ? SignedText.Propose(View!, kind, id, key, TimeProvider.System.GetUtcNow(), text, Notes) : null;
    }

    // Clients follow new keys in memory. The session's own description changes only when it is asked to catch up.
    private static ClientOptions OptionsFor(DomainDescription domain, ClientOptions options) =>
        options.In(domain) with { Follower = new(domain, options.Certificate) };

    /// <summary>Returns the options with a self-issued certificate; null unless a console or holder still uses that of the CA.</summary>
    private ClientOptions? WithOwnCertificate()
    {
        var issued = _options.Certificate;
        var id = DomainTrust.NameOf(issued)?.Split('/')[^1];
        if (ServiceCertificate.Is(issued) || !Domain.AllOperators().Any(one => one.Id == id && ServiceCertificate.IsFor(one.Role)))
            return null;
        if ((_key ??= FindKey()) is { } key)
            _ownCertificate ??= ServiceCertificate.Issue(Domain, issued, key, TimeProvider.System.GetUtcNow());
        return _ownCertificate is null ? null : _options with { Certificate = _ownCertificate };
    }

    private void Take(IReadOnlyList<ChainStep> steps)
    {
        var isOwn = !IsReadOnly && Directory.Pending() is not null;
        try
        {
            if (!IsReadOnly) Directory.Follow(steps);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException && !isOwn)
        {
            // The directory is read-only. The next command catches up again.
        }

        _changes.UnionWith(steps.Where(step => !step.IsRenewal).Select(step => step.Text.Digest.ToString()));
        MoveTo(steps[^1].Domain, steps[^1].Text.Time);
    }

    private async Task<DomainDescription?> FetchCopyAsync(CancellationToken cancel) =>
        Domain.CopyFor is null ? null : await ChainClient.FetchCopyAsync(_domain, WithOwnCertificate() ?? _options, cancel);

    private void MoveTo(DomainDescription next, DateTimeOffset? signedAt)
    {
        (_domain, _shown, _signedAt) = (next, null, signedAt);
        _cores = null;
        _options = OptionsFor(next, (next.Has(Feature.OwnCertificates) ? WithOwnCertificate() : null) ?? _options);
    }
}
