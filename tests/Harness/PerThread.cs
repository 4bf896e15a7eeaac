namespace Massif.Tests.Support;

/// <summary>Objects that are too costly to make for each case of a test, such as a batch builder with its 1.4 MB of buffers.</summary>
public static class PerThread
{
    /// <summary>Returns the object of this thread as its last user has left it. It must not be kept across an await.</summary>
    public static T Of<T>()
        where T : class, new() => Slot<T>.Value ??= new();

    private static class Slot<T>
        where T : class
    {
        [field: ThreadStatic]
        public static T? Value { get; set; }
    }
}
