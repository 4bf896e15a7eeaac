using Massif.Admin;
using Massif.Client;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.WebConsole.Access;

/// <summary>Runs operations for the user of a page. The key is null in a console that decides nothing.</summary>
internal sealed class ConsoleContext(VotingClient client, SigningKey? key, CurrentUser user, DomainDescription? domain = null)
    : OperationContext
{
    public const string Forbidden = "Your role does not allow this.";
    public const string Proposed = "Nothing is in force yet";
    private const int MaxReads = 20;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    public override DomainDescription? Domain => key?.Domain ?? domain;

    // A user who has been signed out has no name either, so the name is read first.
    public override VotingClient Cores => (user.Name, user.Channels) switch
    {
        (_, []) => throw Failure.NotDone("You are signed out."),
        ({ } name, _) => client.For(name),
        _ => client,
    };

    public override bool IsRestricted => user.Channels is not null;

    /// <inheritdoc cref="CurrentUser.Name"/>
    public string? UserName => user.Name;

    /// <summary>Gets the tenant that the console shows; null for the provider's own.</summary>
    public string? ShownTenant => client.Options.Tenant == DomainTenant.DefaultName ? null : client.Options.Tenant;

    /// <summary>Gets the tenants that the console shows; none unless it is the provider's, in a domain with tenants.</summary>
    public IReadOnlyList<string> AllTenants { private get; init; } = [];

    /// <summary>Gets the tenants that the user can choose; none for a tenant's user or a restricted one.</summary>
    public IReadOnlyList<string> Tenants => CurrentUser.TenantOf(user.Name) is null && user.Channels is null ? AllTenants : [];

    /// <summary>Gets whether these are the pages at the root of a console with several domains.</summary>
    public bool HasOtherDomains { private get; init; }

    /// <summary>Gets whether the pages belong to a domain other than the one that has the console's accounts.</summary>
    public bool IsOfOtherDomain { private get; init; }

    /// <summary>Gets where proposals wait; null in a console that makes none.</summary>
    public ProposalFolder? Proposals { get; init; }

    /// <summary>Gets the key of an administrator's personal console. No other can approve.</summary>
    public SigningKey? Approver => key is { Role: OperatorRole.Admin } ? key : null;

    protected override string StatusAdvice => "Check the Topology page and try again.";

    /// <summary>Returns whether the error of an operation says that the change has become a proposal.</summary>
    public static bool IsProposal(string? error) => error?.StartsWith(Proposed, StringComparison.Ordinal) is true;

    /// <summary>Runs an operation. Returns its error; null if it succeeded.</summary>
    public Task<string?> TryAsync(Func<OperationContext, Task> operation) => TryAsync(operation, ErrorWording.ForForm);

    /// <summary>The same for a text that the user has edited. The error has a line for each mistake in it.</summary>
    public Task<string?> TryTextAsync(Func<OperationContext, Task> operation) => TryAsync(operation, ErrorWording.ForText);

    /// <summary>Returns whether the page at a path is left out, because it concerns more than this tenant or domain.</summary>
    public bool Hides(string path) => path switch
    {
        "/ledger" or "/topics" => ShownTenant is not null,
        "/all/alarms" or "/all/incidents" => !HasOtherDomains && (IsOfOtherDomain || ShownTenant is not null || Tenants.Count == 0),
        "/users" or "/account" => IsOfOtherDomain,
        _ => false,
    };

    public override bool MayDecide(string kind) => user.MayDecide(kind);

    public override async Task AwaitVisibleAsync(Func<Task<bool>> isVisible)
    {
        for (var read = 0; read < MaxReads && user.Channels is null && !await isVisible(); read++) await Task.Delay(RetryDelay);
    }

    /// <summary>Returns whose signatures a decision needs beyond this console's; null if it needs none.</summary>
    public ApprovalRule? MissingFor(string kind) => key is not null && ApprovalSignatures.RuleFor(key.Domain, kind, key.Id) is { } rule
        && !rule.IsMetBy(key.Domain.Operators.Where(one => one.Id == key.Id)) ? rule : null;

    protected override void ProposeIfRequired(string kind, string text)
    {
        if (Proposals is null || !user.MayPropose(kind)) return;
        if (MissingFor(kind) is not { } rule) return;
        Proposals.Add(SignedText.Propose(key!.Domain, kind, user.Signer, key.Key, TimeProvider.System.GetUtcNow(), text, Notes));
        throw new OperationException(FailureKind.NeedsApproval, $"{Proposed}: the change waits on the Proposals page for {rule} to sign.");
    }

    protected override string DescribeRestriction(string what) => $"Viewing {what} requires access to all channels.";

    protected override (string Id, Key Key) SignerOf(string kind) =>
        key is not null && user.MayDecide(kind) ? (user.Signer, key.Key) : throw Failure.NotDone(Forbidden);

    private async Task<string?> TryAsync(Func<OperationContext, Task> operation, Func<IEnumerable<string>, string> describe)
    {
        try
        {
            await operation(this);
            return null;
        }
        catch (Exception failure) when (failure is OperationException or IOException or UnauthorizedAccessException)
        {
            return failure is OperationException known ? describe(known.Lines) : failure.Message;
        }
    }
}
