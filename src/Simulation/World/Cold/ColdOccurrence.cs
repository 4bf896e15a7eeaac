namespace Massif.Simulation;

/// <summary>A fault or operation in a run with a cold store. Each is marked when it takes effect.</summary>
public enum ColdOccurrence
{
    /// <summary>The store is down for a request.</summary>
    Outage,

    /// <summary>A write or deletion takes effect, and then fails.</summary>
    FailureAfterWrite,

    /// <summary>A read returns other bytes than are stored.</summary>
    AlteredRead,

    /// <summary>An upload is stored with other bytes.</summary>
    AlteredUpload,

    /// <summary>The store reports a wrong length.</summary>
    WrongLength,

    /// <summary>A write or deletion is acknowledged, and has no effect.</summary>
    FalseAcknowledgment,

    /// <summary>A listing omits an object.</summary>
    IncompleteListing,

    /// <summary>A listing has an object that does not exist.</summary>
    InventedListing,

    /// <summary>The store ignores a lock.</summary>
    IgnoredLock,

    /// <summary>A stored object disappears.</summary>
    LostObject,

    /// <summary>A stored object loses its end.</summary>
    TruncatedObject,

    /// <summary>The bytes of a stored object change, and its length stays.</summary>
    AlteredObject,

    /// <summary>The store refuses to delete an object.</summary>
    UndeletableObject,

    /// <summary>The faulty core uploads forged events with the key.</summary>
    ForgedObject,

    /// <summary>The faulty core takes a name just before a correct one.</summary>
    TakenName,

    /// <summary>The faulty core hides a locked version behind another one or a delete marker.</summary>
    HiddenVersion,

    /// <summary>The faulty core lists a false catalog, or false needs.</summary>
    FalseCatalog,

    /// <summary>A core rejects a copy with forged events.</summary>
    RejectedCopy,

    /// <summary>A core crashes between two steps.</summary>
    Crash,

    /// <summary>A core crashes during a request to the store.</summary>
    CrashInRequest,

    /// <summary>A core was down for so long that its journal has a gap.</summary>
    JournalGap,

    /// <summary>The wall clocks of one or all cores are a year ahead.</summary>
    ClockStep,

    /// <summary>A core is replaced by one with an empty disk.</summary>
    Replacement,

    /// <summary>The same, and its <c>node.yaml</c> has an earlier, shorter retention.</summary>
    StaleReplacement,

    /// <summary>A replacement is refused.</summary>
    RefusedReplacement,

    /// <summary>A user searches all history.</summary>
    Search,

    /// <summary>An operator changes the retention.</summary>
    RetentionChange,

    /// <summary>An operator moves everything to the store.</summary>
    Offload,

    /// <summary>An operator puts a lost object back.</summary>
    ObjectPutBack,

    /// <summary>An operator writes off a loss that the cores report.</summary>
    WriteOff,

    /// <summary>A backup copies all events.</summary>
    BackupWithCopies,

    /// <summary>A backup only refers to the cold objects.</summary>
    BackupWithReferences,

    /// <summary>All cores are lost, and the domain is restored from the last backup.</summary>
    Restore,

    /// <summary>A restore adopts an object that is newer than its backup.</summary>
    NewerObject,

    /// <summary>A restore or adoption rejects an object from another timeline.</summary>
    AbandonedObject,

    /// <summary>All cores lose their archives, and adopt the history from the store.</summary>
    AdoptionFromStore,

    /// <summary>A core drops a local copy.</summary>
    DroppedCopy,

    /// <summary>A core adopts objects that other cores list.</summary>
    Adoption,

    /// <summary>A core copies events from another one.</summary>
    CopiedEvents,

    /// <summary>A core reports an object that the store has lost or altered.</summary>
    ReportedLoss,

    /// <summary>A core deletes an expired object.</summary>
    Deletion,
}
