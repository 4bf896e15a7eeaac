namespace Massif.Get.Audit;

/// <summary>How a system call has used a path. The path with the highest value is the one that the event is about.</summary>
internal enum PathUse : byte
{
    None,
    Parent,
    Unknown,
    Normal,
    Deleted,
    Created,
}

/// <summary>The PATH records of an event. They also name the file's directories, or a program's interpreter and loader.</summary>
internal ref struct AuditPaths
{
    private uint _item, _deletedItem;

    public int Count { get; private set; }

    /// <summary>Gets the record of the file that the event is about.</summary>
    public AuditValues File { get; private set; }

    public PathUse Use { get; private set; }

    /// <summary>Gets the name that was deleted first, which in a rename is the old one; empty if there is none.</summary>
    public ReadOnlySpan<byte> Deleted { get; private set; }

    /// <summary>Gets the name of a directory that contains the file, as the call had it; empty if there is none.</summary>
    public ReadOnlySpan<byte> Parent { get; private set; }

    /// <summary>Returns the absolute form of a path, without "." and "..". Links are not known, so they stay.</summary>
    /// <param name="path">The path.</param>
    /// <param name="directory">Where a relative path begins; empty if that is unknown, and it must stay relative.</param>
    public static ReadOnlySpan<byte> Resolve(ReadOnlySpan<byte> path, ReadOnlySpan<byte> directory)
    {
        var isAbsolute = path.StartsWith("/"u8);
        if (isAbsolute ? path.IndexOf("/."u8) < 0 && path.IndexOf("//"u8) < 0 : path.IsEmpty || !directory.StartsWith("/"u8)) return path;
        ReadOnlySpan<byte> whole = isAbsolute ? path : (byte[])[.. directory, (byte)'/', .. path];
        var (resolved, length) = (new byte[whole.Length], 0);
        foreach (var range in whole.Split((byte)'/'))
        {
            var name = whole[range];
            if (name.SequenceEqual(".."u8)) length = Math.Max(0, resolved.AsSpan(0, length).LastIndexOf((byte)'/'));
            if (name.IsEmpty || name.SequenceEqual("."u8) || name.SequenceEqual(".."u8)) continue;
            resolved[length++] = (byte)'/';
            name.CopyTo(resolved.AsSpan(length));
            length += name.Length;
        }

        return length == 0 ? "/"u8 : resolved.AsSpan(0, length);
    }

    /// <summary>Adds a record. They can come in any order.</summary>
    public void Add(scoped in AuditValues record)
    {
        Count++;
        var type = record[AuditKey.Nametype];
        var item = record.NumberOf(AuditKey.Item) ?? 0;
        var use = type.SequenceEqual("CREATE"u8) ? PathUse.Created
            : type.SequenceEqual("DELETE"u8) ? PathUse.Deleted
            : type.SequenceEqual("PARENT"u8) ? PathUse.Parent
            : type.SequenceEqual("UNKNOWN"u8) ? PathUse.Unknown
            : PathUse.Normal;
        if (use == PathUse.Parent) Parent = record[AuditKey.Name];
        if (use == PathUse.Deleted && (Deleted.IsEmpty || item < _deletedItem))
        {
            Deleted = record[AuditKey.Name];
            _deletedItem = item;
        }

        if (use < Use || (use == Use && item >= _item)) return;
        File = record;
        (Use, _item) = (use, item);
    }
}
