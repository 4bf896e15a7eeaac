namespace Massif.Domain.Tests.Archives;

/// <summary>The notes of a restore tell an auditor which backup the epoch began with, and which cores attested it.</summary>
public sealed class StateAttestationTests
{
    private static readonly StateAttestation Attested = new(
        new(2026, 3, 4, 5, 6, 7, TimeSpan.Zero), new('a', 64), new('b', 64),
        new Dictionary<string, string> { ["core2"] = "dHdv", ["core1"] = "b25l" });

    [Fact]
    public void The_notes_keep_the_signed_statement_and_all_signatures()
    {
        var read = StateAttestation.FromNotes(Attested.ToNotes())!;
        Assert.Equal(Attested.Statement(), read.Statement());
        Assert.Equal(Attested.Signatures, read.Signatures);
    }

    [Fact]
    public void Further_notes_neither_add_nor_replace_a_signature()
    {
        var read = StateAttestation.FromNotes([.. Attested.ToNotes(), "after the fire", "attested by core1: b3RoZXI="])!;
        Assert.Equal(Attested.Signatures, read.Signatures);
    }

    [Theory]
    [InlineData("restored from", "restarted from")]
    [InlineData("2026-03-04", "2026-13-04")]
    [InlineData("state aa", "state a")]
    public void Other_notes_are_no_attestation(string old, string changed) => Assert.Null(
        StateAttestation.FromNotes([.. Attested.ToNotes().Select(note => note.Replace(old, changed, StringComparison.Ordinal))]));

    [Fact]
    public void Notes_without_the_hashes_are_no_attestation() => Assert.Null(StateAttestation.FromNotes([Attested.ToNotes()[0]]));

    [Fact]
    public void Only_a_restart_with_these_notes_is_a_restore()
    {
        using var made = new MadeDomain();
        var first = DomainDescription.Load(made.At("domain.yaml")).Domain!;
        Assert.True(StateAttestation.IsRestore(Restarted(Attested.ToNotes())));
        Assert.False(StateAttestation.IsRestore(Restarted(["two cores were lost"])));
        Assert.False(StateAttestation.IsRestore(Restarted([])));
        Assert.False(StateAttestation.IsRestore(first));

        DomainDescription Restarted(IReadOnlyList<string> notes) => DomainEdit.Restart(first, first.Nodes, first.Hash, "ann", notes);
    }
}
