using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Decisions;
using Massif.Replicated.Fleet;
using Massif.Replicated.Framework;
using Massif.Replicated.Modules;
using Massif.Replicated.Reports;

namespace Massif.Replicated.Tokens;

/// <summary>Ends each query token and agent token when its creator is no longer an administrator with the same key.</summary>
/// <remarks>
/// A review follows every decision and begins every cut, so a creator who returns revives nothing. It learns creators from the history,
/// also those of tokens from before <see cref="Feature.Accounts"/>. A second review changes nothing, so a restored core may repeat one.
/// It also stops the scheduled reports whose creator has lost the right to schedule them.
/// </remarks>
public sealed class AgreedCreators : StoredValue<TokenCreatorsResponse>, IOrderedApplication
{
    private const string Actor = "loss of access";

    private static readonly StateFormat Format = new StateFormat()
        .With<TokenCreatorsResponse>("creators version").With<TokenCreator>("kind token creator key").With<TokenKind>("query agent");

    private readonly ModuleSet _state;
    private readonly Authorizer _authorizer;
    private readonly AgreedTokens _tokens;
    private readonly AgreedFleet _fleet;
    private (long Users, long Tokens)? _reviewed; // The versions at the last review; null if there was none since the restore.

    internal AgreedCreators(ModuleSet state, Authorizer authorizer)
        : base("token-creators", Format, state.Domain, new([], 0)) =>
        (_state, _authorizer, _tokens, _fleet) = (state, authorizer, state.Get<AgreedTokens>(), state.Get<AgreedFleet>());

    /// <inheritdoc />
    /// <remarks>A new epoch can have removed a creator, and an idle domain has no cut.</remarks>
    public long? Deadline =>
        _reviewed is null && FindAll() is var all
            && (all.Exists(HasLostAccess) || !all.SequenceEqual(Current.Creators) || Reports.FindOrphans().Count > 0) ? 0 : null;

    private AgreedReports Reports => _state.Get<AgreedReports>();

    /// <summary>Returns whether a query token is about to end, because this epoch lacks its creator and has had no cut yet.</summary>
    public bool IsEnding(string token) =>
        _reviewed is null && Current.Creators.Any(one => one.Kind == TokenKind.Query && one.Token == token && HasLostAccess(one));

    /// <inheritdoc />
    public void BeginCut(long time) => Review(time);

    /// <inheritdoc />
    public void ResetTime(TimeReset reset) => Review(reset.To); // It ends the memberships of groups.

    /// <summary>Notes new tokens, and ends those of lost creators. The provider's users create tokens in every tenant.</summary>
    internal void Review(long time)
    {
        var versions = (Users: _authorizer.Version, Tokens: _tokens.Current.Version + _fleet.Current.Version);
        if (_reviewed == versions) return;
        var hasOtherUsers = _reviewed?.Users != versions.Users;
        var all = FindAll().ToLookup(HasLostAccess);
        if (!all[false].SequenceEqual(Current.Creators)) Current = new([.. all[false]], Current.Version + 1);
        EndQueryTokens([.. all[true].Where(one => one.Kind == TokenKind.Query)], time);
        EndAgentTokens([.. all[true].Where(one => one.Kind == TokenKind.Agent)], time);
        Reports.StopOrphans();
        _reviewed = versions with { Tokens = _tokens.Current.Version + _fleet.Current.Version };
        if (!hasOtherUsers || !_state.Domain.Tenant.IsDefault) return;
        foreach (var tenant in _state.WithTenants.Skip(1)) tenant.Get<AgreedCreators>().Review(time);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        base.Read(state, json);
        _reviewed = null;
    }

    /// <summary>Returns the creators of the tokens: the stored ones, and then those that only the history has.</summary>
    private List<TokenCreator> FindAll()
    {
        var unknown = TokenCreator.TokensIn(_tokens.Current, _fleet.Current);
        var all = Current.Creators.Where(one => unknown.Remove((one.Kind, one.Token))).ToList();
        if (unknown.Count > 0)
            all.AddRange(TokenCreator.FindIn(_state.History.Decisions, unknown).Select(one => one with { Key = KeyOf(one.Creator) }));
        return all;
    }

    private string? KeyOf(string creator) => _state.Domain.Operators.FirstOrDefault(one => one.Id == creator.Split('/')[0]) is { } signer
        ? EarlyRelease.FingerprintOf(signer)
        : null;

    private bool HasLostAccess(TokenCreator token) =>
        _authorizer.RoleOf(token.Creator) != PersonRole.Administrator || token.Key is null || KeyOf(token.Creator) != token.Key;

    private void EndQueryTokens(TokenCreator[] ended, long time)
    {
        if (ended.Length == 0) return;
        var (all, version) = _tokens.Current;
        _tokens.Current = new([.. all.ExceptBy(ended.Select(one => one.Token), token => token.Name)], version + 1);
        Record(ended, DecisionKind.Tokens, time);
    }

    private void EndAgentTokens(TokenCreator[] ended, long time)
    {
        if (ended.Length == 0) return;
        var (fleet, ids) = (_fleet.Current, ended.Select(one => one.Token).ToHashSet());
        var roster = fleet.Roster with { Invitations = fleet.Roster.Invitations.RemoveAll(one => ids.Contains(one.Id())) };
        _fleet.Current = fleet with { Version = fleet.Version + 1, Roster = roster };
        var spent = fleet.Roster.Invitations.Where(one => one.Uses == 0).Select(one => one.Id());
        Record(ended.ExceptBy(spent, one => one.Token), DecisionKind.Fleet, time);
    }

    private void Record(IEnumerable<TokenCreator> ended, string kind, long time)
    {
        foreach (var changes in ended.Select(one => one.DescribeEnd()).Chunk(DecisionHistory.LinesMax))
            _state.History.RecordAutomatic(Actor, time, changes, kind);
    }
}
