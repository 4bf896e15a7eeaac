namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Arranges the tables in the five parts, each with what it cannot show and the controls that it supports.</summary>
internal static class AuditParts
{
    public static IReadOnlyList<AuditPart> Of(EventFigures events, LedgerFigures ledger, StorageFigures storage)
    {
        return
        [
            new(
                "sources", "1. Sources that were logging",
                "A source is an application on a host, at the address that the edge saw. Senders choose their own names. Times are those "
                + "of receipt. Systems that never sent an event do not appear, so compare this list with your inventory.",
                "8.15 (producing logs)", "10.2.1 (logs are active)", "3.2.3 and 3.2.6 (the list of logged assets)",
                [events.Totals, events.Sources]),
            new(
                "gaps", "2. Gaps",
                "An edge reports a silence once it has learned the rhythm of a source, so also check each last event in part 1. An "
                + "outage is recorded after a minute. Gaps that began more than 30 days before the period appear only if they have "
                + "ended. Events that a pipeline drops on purpose are not listed, nor are those that never reached an edge or agent.",
                "8.15 (protecting logs), 8.16 (monitoring) and 8.17 (clocks)",
                "10.2.1.6 (logging starts and stops), 10.7.2 and 10.7.3 (failures of logging)", "3.2.6 (availability of logging)",
                [
                    events.QuietHours, ledger.Outages, ledger.Alarms.Outages, events.EarlierSilences, events.Reports, events.Silences,
                    events.Losses, events.Restarts, storage.ListLosses(), storage.ListWriteOffs(), ledger.Erasures, ledger.Recoveries,
                ]),
            new(
                "retention", "3. Retention that was really kept",
                "This is the state when the report was made. Times are approximate, and what each core states includes lost history. "
                + "Hot is on a core or its members, and cold is in the cold store. The newest events of every channel are first "
                + "kept with the others. Deleted early means that a size limit removed events within their retention.",
                "5.33 (protecting records) and 8.15 (storing logs)", "10.3.3 (central copies) and 10.5.1 (length of the history)",
                "3.2.5 (keeping logs for a set period)", [storage.ListRetention(), storage.ListCopies(), storage.ListHolds()]),
            new(
                "access", "4. Who read and changed what",
                "Changes are signed decisions. Sign-ins and reads in Massif are claims of the consoles and cores that served them. "
                + "Search requests and other reads are what f + 1 cores recorded from any client; what fewer recorded may be invented. "
                + "A search or export on the command line appears only there, and can make several requests. Unrecorded actions were "
                + "only counted, during a flood. Lists and status queries are left out. Times are those of ordering.",
                "8.15 (logging the use of logs) and 8.32 (changes)",
                "10.2.1.2 (administrators' actions), 10.2.1.3 (access to logs), 10.2.1.4 (failed access) and 10.2.1.5 (accounts)",
                "3.2.3 (privileged access) and 3.2.5 (protecting logs)",
                [
                    ledger.Access.ListPeople(), ledger.Changes.ListTotals(), ledger.Changes.Major, ledger.Changes.Routine,
                    ledger.Access.ListActions(), ledger.Access.ListUnconfirmed(),
                ]),
            new(
                "alarms", "5. How alarms were handled",
                "These are the alarms raised in the period, grouped into incidents, with their handling until the report was made. "
                + "Times count from the first alarm to the first acknowledgment, and to the closing of the last alarm. Snoozed alarms "
                + "count as open. Alarms that an exception suppressed, and withdrawn predictions, are left out.",
                "5.25 (assessing events), 5.26 (responding) and 8.16 (monitoring)",
                "10.4.1, 10.4.1.1 (automated review) and 10.4.3 (following up anomalies)", "3.2.4 (alarms and timely response)",
                ledger.Alarms.ToTables()),
        ];
    }
}
