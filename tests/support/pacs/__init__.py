"""PACS servers, their studies, and federations with a gateway."""
