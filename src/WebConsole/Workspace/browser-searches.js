// Searches that are saved in this browser only. They are returned as bytes, because a string would have to fit one SignalR message.
export const read = key => new TextEncoder().encode(localStorage.getItem(key) || "[]");
