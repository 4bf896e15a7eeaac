using Massif.Client;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>The page that explains an export to a reader who does not know Massif. Tests run its commands.</summary>
internal static class ExportReadme
{
    private const string Signature = """
        The manifest is signed. This must print "Verified OK":

            openssl dgst -sha256 -verify key.pem -signature manifest.sig manifest.json

        The signing key is split among the servers, and a quorum must cooperate to sign.
        The administrator who created it is trusted to have kept no copy. The signature
        is standard RSA; the software that splits the key has had no independent audit.
        """;

    private const string Ledger = """
        The servers entered the manifest in their append-only log, which shows when the
        record was sealed. With the program massif, offline, this must print "VALID":
        """;

    public static string Of(EvidenceManifest manifest, long shortfall, bool isSigned, bool isProven, bool isComplete)
    {
        var command = isComplete ? "massif evidence verify ." : "massif verify manifest.tlog-proof --policy ledger.policy";
        var anchors = $"{(isSigned ? " key.pem" : "")}{(isProven ? " ledger.policy" : "")}";
        var origin = anchors.Length == 0 ? "Only the person who made this folder vouches for its origin." : $"""
            Anyone can create keys. Have the system's operators confirm these fingerprints,
            separately from this folder:

                sha256sum{anchors}
            """;
        var gaps = string.Concat(EvidenceClient.GapsOf(manifest, shortfall).Select(gap => $"\n{gap}"));
        var unknown = manifest.Missing == 0 ? "" : $"\n{"",16}An ID that begins with {KeepRequests.UnknownEdge} stands for an unknown one";
        return Invariant($"""
            EVIDENCE RECORD {manifest.Id}

            This folder holds log entries (events) and alarms from the security monitoring
            system "{manifest.Domain}", which runs Massif on several servers.

            Preservation requested:  {manifest.Requested} (all times are UTC)
            Alarms:                  {manifest.Alarms:N0}
            Events:                  {manifest.Events:N0}
            First event:             {manifest.First ?? "none"}
            Last event:              {manifest.Last ?? "none"}{gaps}

            events.jsonl    The events in order of time, one per line, as plain text
            alarms.jsonl    The alarms, with a line for each update
            missing.jsonl   Requested events that the record lacks; empty if there are none{unknown}
            manifest.json   The facts above, and a fingerprint (SHA-256) of these three files

            HOW TO CHECK IT

            Run the commands in this folder. This page itself is not signed.

            The files are unchanged if their fingerprints equal those in manifest.json:

                sha256sum {string.Join(' ', manifest.Files.Select(file => file.Name))}

            {(isSigned ? Signature : "THIS EXPORT HAS NO SIGNATURE.")}

            {(isProven ? $"{Ledger}\n\n    {command}" : "THIS EXPORT HAS NO PROOF FROM THE SERVERS' LOG.")}

            {origin}

            WHAT THE CHECKS DO NOT SHOW

            They show what the system received, not that the sending machines told the truth,
            nor that there were no other relevant events.

            """);
    }
}
