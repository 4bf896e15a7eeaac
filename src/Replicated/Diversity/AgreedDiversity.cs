using System.Buffers;
using Massif.Analysis.Diversity;
using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Replicated.Custody;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Diversity;

/// <summary>Runs <see cref="DrawBook"/> as an ordered application.</summary>
public sealed class AgreedDiversity(Func<IReadOnlyList<CoreRenewal>> renewals, AgreedCustody custody)
    : DrawBook(renewals, custody.Toss, custody.CoinOf), IOrderedApplication
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<DiversityState>("version revision pool running retired draws last_grant")
        .With<ImagePool>("images candidates groups")
        .With<FlawGroup>("images count tenths unrated exploited examples")
        .With<CoreImage>("core image drawn without_coin")
        .With<CoreDraw>("core grant deadline odds result")
        .With<ImageOdds>("image weight");

    /// <inheritdoc />
    public string Name => "diversity";

    /// <inheritdoc />
    public byte Version { get; } = custody.Version;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        if (Deadline is null) return;
        Current = Current with { Draws = [.. Current.Draws.Select(draw => draw with { Deadline = reset.Move(draw.Deadline) })] };
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination) =>
        destination.Write(Current.Version == 0 ? [] : Format.Of(Version).ToCachedBytes(Current));

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => Restore(state, Version);

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state, byte storedVersion) =>
        Current = state.IsEmpty ? DiversityState.None : Format.Of(storedVersion).Read<DiversityState>(state);
}
