using Massif.Client;
using Massif.Domain;
using Massif.Events;
using Massif.Provisioning;
using NSec.Cryptography;

namespace Massif.Admin;

/// <summary>An operator's access to a running domain: its present description, the directory, the keys.</summary>
internal sealed class DomainSession
{
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromHours(1);

    private readonly HashSet<string> _changes = [];
    private readonly ITerminal _terminal;
    private readonly string _path;
    private ClientOptions _options;
    private DateTimeOffset? _signedAt;

    /// <summary>Opens a session without asking the cores.</summary>
    public DomainSession(ITerminal terminal, string path, ClientOptions options, DomainDescription domain) =>
        (_terminal, _path, _options, Domain, Directory) = (terminal, path, OptionsFor(domain, options), domain, new(path));

    /// <summary>Gets the destination for results.</summary>
    public TextWriter Output => _terminal.Output;

    /// <summary>Gets the present description.</summary>
    public DomainDescription Domain { get; private set; }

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

    /// <summary>Gets or sets whether the command prints JSON, so that nothing else may go to <see cref="Output"/>.</summary>
    public bool PrintsJson { get; set; }

    /// <summary>Gets or sets the decided rules as this command read them. Its decision fails if they have changed since.</summary>
    public string? RulesRead { get; set; }

    /// <summary>Gets whether the domain has moved on to a feature level that this program does not support.</summary>
    public bool IsUnsupported { get; private set; }

    private string KeyFile => KeyCredential.Resolve(
        Path.Combine(_path, "clients", "operator", "key.pem") is var file && File.Exists(file) ? file : Path.Combine(_path, "key.pem"));

    /// <summary>Makes a client for the present cores.</summary>
    public VotingClient Connect() => new(_options);

    /// <summary>Reads the operator's key for signatures, and its id in the domain. Null if there is none, which is printed.</summary>
    public (string Id, Key Key)? ReadKey()
    {
        if (FindKey() is not { } key)
        {
            Say($"{KeyFile} has no Ed25519 key, so it gives read-only access.");
            return null;
        }

        if (Domain.Operators.FirstOrDefault(known => known.Key.Equals(key.PublicKey)) is { } one) return (one.Id, key);
        Say($"The domain has no operator with the key in {KeyFile}.");
        key.Dispose();
        return null;
    }

    /// <summary>Returns whether a decision of this kind needs more signatures than that of one operator.</summary>
    public bool NeedsApproval(string kind, string id) =>
        Domain.Approvals.Missing(kind, Domain.Operators.Where(one => one.Id == id)) is not null;

    /// <summary>Reads the key for signatures; null if there is none.</summary>
    public Key? FindKey() => OperatorKeys.TryReadSignatureKey(File.ReadAllText(KeyFile), out var key) ? key : null;

    /// <summary>Follows the domain to its newest description that f + 1 cores have, and updates the copies in the directory.</summary>
    /// <returns>Whether there was a newer one.</returns>
    public async Task<bool> CatchUpAsync(CancellationToken cancel)
    {
        for (var moved = false; ; moved = true)
        {
            var pages = await ChainClient.FetchAsync(Domain, _options, cancel);
            if (DescriptionChain.Follow(Domain, pages) is [_, ..] steps)
            {
                Take(steps);
                continue;
            }

            var errors = pages.Select(page => page.After(Domain.Epoch)).OfType<SignedText>()
                .Select(next => NextDomain.LevelError(Domain, next)).OfType<string>().ToList();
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

    /// <summary>Prints a line on standard error.</summary>
    public void Say(string line) => _terminal.Error.WriteLine(EventText.Printable(line));

    /// <summary>Asks the user whether to continue. Reports it if the answer is no.</summary>
    public bool Confirm() => _terminal.Confirm();

    // Clients follow new keys in memory. The session's own description changes only when it is asked to catch up.
    private static ClientOptions OptionsFor(DomainDescription domain, ClientOptions options) =>
        options.In(domain) with { Follower = new(domain, options.Certificate) };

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
        (Domain, _signedAt) = (steps[^1].Domain, steps[^1].Text.Time);
        _options = OptionsFor(Domain, _options);
    }
}
